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
            return $"{string.Join('.', asset)} {FromTerm(term)}";
        }

        if (name.Split('.', 4) is ["modes", var mode, var modeTerm, .. var member])
        {
            return $"{string.Concat(member)} {FromTerm(modeTerm)} in mode {mode}".TrimStart();
        }

        return string.Concat(name.Select(c => char.IsAsciiLetterUpper(c) ? $" {char.ToLowerInvariant(c)}" : $"{c}"))
            .TrimStart();
    }

    /// <summary>Returns the name that risk teams use for a term of an asset or a mode.</summary>
    public static string FromTerm(string term) => term switch
    {
        "ltv" => "LTV",
        "collateral" => "as collateral",
        "rateBase" => "base rate",
        "rateKink" => "optimal utilisation",
        "rateSlope" => "rate slope 1",
        "rateSlopeHigh" => "rate slope 2",
        _ => FromIdentifier(term),
    };
}
