using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The default labels of settings, such as "Liquidation threshold" and "TWAP window".</summary>
internal static class SettingLabels
{
    private static readonly string[] Acronyms =
    [
        "ADL", "AMM", "BTC", "CDP", "CEX", "DAI", "DAO", "DEX", "ETH", "L1", "L2", "LP", "LST", "LTV", "MEV", "PSM",
        "TWAP", "USD", "USDC", "USDT", "WBTC", "WETH",
    ];

    /// <summary>Returns the label of a setting. A name of one word is ambiguous, so its owner precedes it.</summary>
    public static string GetDefault(Axis axis)
    {
        var name = DisplayNames.FromIdentifier(axis.Field);
        return axis.Target switch
        {
            AxisTarget.Correlation => $"Correlation of {axis.Field.Replace(".", " and ", StringComparison.Ordinal)}",
            _ when name.Contains(' ', StringComparison.Ordinal) || name == axis.Owner => ToSentenceCase(name),
            _ => GetQualified(axis),
        };
    }

    /// <summary>Returns the label of a setting with its owner, such as "Perps initial margin".</summary>
    public static string GetQualified(Axis axis)
    {
        var owner = axis.Owner.Replace('.', ' ').Replace('-', ' ').Replace('_', ' ');
        return ToSentenceCase($"{owner} {DisplayNames.FromIdentifier(axis.Field)}");
    }

    private static string ToSentenceCase(string text)
    {
        static string Spell(string word) =>
            Array.Find(Acronyms, acronym => acronym.Equals(word, StringComparison.OrdinalIgnoreCase)) ?? word;
        string[] words = [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Spell)];

        // A name in mixed case, such as wstETH, keeps its spelling.
        if (words.Length > 0 && !words[0].Any(char.IsUpper))
        {
            words[0] = char.ToUpperInvariant(words[0][0]) + words[0][1..];
        }

        return string.Join(' ', words);
    }
}
