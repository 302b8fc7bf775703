namespace ScenarioGrid.Kernel.Components;

/// <summary>Names of measures and parameters as words.</summary>
public static class NameWords
{
    /// <summary>"liquidation threshold" of "liquidationThreshold".</summary>
    public static string Of(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name == "for")
        {
            return "length"; // "for: 20m" reads well in a file, "the for of the halt" nowhere
        }

        return string.Concat(name.Select(c => char.IsAsciiLetterUpper(c) ? $" {char.ToLowerInvariant(c)}" : $"{c}"))
            .TrimStart();
    }
}
