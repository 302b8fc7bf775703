namespace ScenarioGrid.Kernel.Components;

/// <summary>Default display names of measures and parameters.</summary>
public static class DisplayNames
{
    /// <summary>
    /// Splits an identifier into words, for example "liquidationThreshold" into "liquidation threshold".
    /// </summary>
    public static string FromIdentifier(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name == "for")
        {
            // "for: 20m" reads well in a campaign file, but "the for of the halt" does not in a report.
            return "length";
        }

        return string.Concat(name.Select(c => char.IsAsciiLetterUpper(c) ? $" {char.ToLowerInvariant(c)}" : $"{c}"))
            .TrimStart();
    }
}
