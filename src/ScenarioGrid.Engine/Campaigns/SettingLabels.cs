using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The labels of settings and other inputs, such as "Liquidation threshold" and "TWAP window".</summary>
public static class SettingLabels
{
    /// <summary>The longest name, in words, that reads well after its owner.</summary>
    private const int MaxWordsAfterOwner = 3;

    private static readonly string[] FixedSpellings =
    [
        "ADL", "AMM", "Bitcoin", "BTC", "CDP", "CEX", "DAI", "DAO", "DEX", "ETH", "Ethereum", "L1", "L2", "LP", "LST",
        "LTV", "MEV", "PSM", "SOL", "stETH", "TWAP", "USD", "USDC", "USDT", "WBTC", "WETH", "wstETH",
    ];

    /// <summary>Returns the label of an input with its owners, such as "Pool liquidity".</summary>
    /// <param name="campaign">The campaign, whose own labels take precedence.</param>
    /// <param name="owners">The instances or shocks that share the input.</param>
    /// <param name="field">The key of the input without its owner.</param>
    /// <param name="parameter">The parameter, or null if the input is not one.</param>
    public static string Get(Campaign campaign, IReadOnlyList<string> owners, string field, ParameterInfo? parameter)
    {
        var name = GetName(field, parameter);
        if (FindAssumedGroup(campaign, owners, field) is { } group)
        {
            return campaign.InputLabels.GetValueOrDefault(group.Name) ?? GetQualified(group);
        }

        if (owners is not [var owner])
        {
            var shared = owners is [var first, var second] ? $"{first} and {second}" : $"{owners.Count} instances";
            return $"{ToSentenceCase(name)} ({shared})";
        }

        // The length or multiple of a shock means nothing unless its name shows what kind of shock it is.
        var kind = campaign.Shocks.FirstOrDefault(shock => shock.Name == owner)?.Kind.Name ?? owner;
        var needsKind = field is "for" or "multiple" && !kind.Contains(owner, StringComparison.Ordinal);
        return campaign.InputLabels.GetValueOrDefault($"{owner}.{field}")
            ?? Qualify(owner, needsKind ? $"({SplitName(kind)})" : "", name, IsInstance(campaign, owner));
    }

    /// <summary>Returns a name from a campaign file as a label, such as "ETH depth" for "eth-depth".</summary>
    public static string FromName(string name) => NamePattern.IsGroup(name) ? name : ToSentenceCase(SplitName(name));

    /// <summary>Returns the name of an instance as a label. Only a single word gets capitals, as in "ETH".</summary>
    /// <remarks>A name such as "pool-a" stays as it is, so that the reader finds it in the file.</remarks>
    public static string FromInstance(string name) => IsOneWord(name) ? ToSentenceCase(name) : name;

    /// <summary>Returns true if a name consists only of letters.</summary>
    public static bool IsOneWord(string name) => name.All(char.IsLetter);

    /// <summary>Returns a label for use within a sentence. Acronyms and proper names keep their capitals.</summary>
    public static string ToLowerCase(string label)
    {
        var first = label.Split(' ', '\'')[0];
        var isOrdinaryWord = first is [_, .. var rest] && !rest.Any(char.IsUpper) && !FixedSpellings.Contains(first);
        return isOrdinaryWord ? char.ToLowerInvariant(label[0]) + label[1..] : label;
    }

    /// <summary>Returns the name of an input in words, such as "refill time".</summary>
    /// <remarks>A declared name does not apply to a key with a prefix, because it would lose that prefix.</remarks>
    public static string GetName(string field, ParameterInfo? parameter) =>
        parameter?.Display is { } display && field.Equals(parameter.Property.Name, StringComparison.OrdinalIgnoreCase)
            ? display.Text
            : DisplayNames.FromIdentifier(field);

    /// <summary>Returns the label of a setting. A name of one word is ambiguous, so its owner precedes it.</summary>
    internal static string GetDefault(Axis axis)
    {
        var name = GetName(axis.Field, axis.Setting);
        return axis.Target switch
        {
            AxisTarget.Correlation => $"Correlation of {axis.Field.Replace(".", " and ", StringComparison.Ordinal)}",
            _ when axis.IsGroup => GetQualified(axis),
            _ when name.Contains(' ', StringComparison.Ordinal) || name == axis.Owner => ToSentenceCase(name),
            _ => GetQualified(axis),
        };
    }

    /// <summary>Returns the label of a setting with its owner, such as "Perps initial margin".</summary>
    internal static string GetQualified(Axis axis) => Qualify(
        axis.Owner, "", GetName(axis.Field, axis.Setting), axis.Target is AxisTarget.Instance or AxisTarget.Slot);

    private static bool IsInstance(Campaign campaign, string name) =>
        campaign.Instances.Any(instance => instance.Name == name);

    private static Axis? FindAssumedGroup(Campaign campaign, IReadOnlyList<string> owners, string field) =>
        campaign.Assumptions.FirstOrDefault(
            axis => axis.Group?.Count == owners.Count && owners.All(owner => axis.Sets($"{owner}.{field}")));

    private static string Qualify(string owner, string kind, string name, bool isInstance)
    {
        var words = name.Split(' ');
        if (words.Length > MaxWordsAfterOwner || NamePattern.IsGroup(owner) || (isInstance && !IsOneWord(owner)))
        {
            return $"{ToSentenceCase(name)} ({owner})";
        }

        // The "prover speed" of the instance "prover" already names its owner.
        var namesOwner = kind.Length == 0 && (words[0] == owner || words[0] == owner + "s");
        return ToSentenceCase(namesOwner ? name : $"{SplitName(owner)} {kind} {name}");
    }

    private static string SplitName(string name) => name.Replace('.', ' ').Replace('-', ' ').Replace('_', ' ');

    private static string ToSentenceCase(string text)
    {
        static string Spell(string word) =>
            Array.Find(FixedSpellings, known => known.Equals(word, StringComparison.OrdinalIgnoreCase)) ?? word;
        string[] words = [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Spell)];

        // A name in mixed case, such as wstETH, keeps its spelling.
        if (words.Length > 0 && !words[0].Any(char.IsUpper))
        {
            words[0] = char.ToUpperInvariant(words[0][0]) + words[0][1..];
        }

        return string.Join(' ', words);
    }
}
