using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The levels of a swept setting in one field: "2, 3, 5", "9 to 18 in 10 steps" or "1 to 9 in 3 log steps".
/// </summary>
internal static partial class TriedValues
{
    private const string Log = "log";

    /// <summary>Returns the text for an entry of the section "sweep".</summary>
    public static string Format(WrittenNode? levels)
    {
        if (levels?.Entries is not { } range)
        {
            return string.Join(", ", levels?.Items?.Select(level => level.Text) ?? []);
        }

        var scale = levels.Find("scale")?.Text == Log ? $"{Log} " : "";
        return $"{range["from"].Text} to {range["to"].Text} in {range["steps"].Text} {scale}steps";
    }

    /// <summary>Returns the entry of the section "sweep" for a text. Binding checks its values.</summary>
    public static WrittenNode Parse(string text)
    {
        var groups = Range().Match(text).Groups.Values.Skip(1).Where(group => group.Success).ToList();
        if (groups.Count == 0)
        {
            var levels = text.Split([',', ';'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            return WrittenNode.FromTexts(levels);
        }

        var entries = groups.Select(group => KeyValuePair.Create(group.Name, WrittenNode.FromText(group.Value)));
        return new WrittenNode(0, 0) { Entries = new(entries) };
    }

    [GeneratedRegex("^(?<from>.+) to (?<to>.+) in (?<steps>[0-9]+) (?:(?<scale>log) )?steps$")]
    private static partial Regex Range();
}
