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

        // The name of an asset keeps its spelling: "assets.wstETH.thresholdCut" becomes "wstETH threshold cut".
        if (name.Split('.') is ["assets", .. var asset, var term] && asset.Length > 0)
        {
            return $"{string.Join('.', asset)} {FromIdentifier(term)}";
        }

        return string.Concat(name.Select(c => char.IsAsciiLetterUpper(c) ? $" {char.ToLowerInvariant(c)}" : $"{c}"))
            .TrimStart();
    }
}
