using ScenarioGrid.Kernel.Inputs;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Bridges;

/// <summary>The bridge template, adapted to a user's record of transfers.</summary>
public static class BridgeStarter
{
    private const int CommentColumn = 38;

    /// <summary>Returns the template with a replay in place of its rush, and a sweep around the busiest day.</summary>
    /// <param name="template">The text of the template.</param>
    /// <param name="record">The transfers.</param>
    /// <param name="file">The name by which the campaign refers to their file.</param>
    public static string Create(string template, TransferRecord record, string file)
    {
        ArgumentNullException.ThrowIfNull(template);
        ArgumentNullException.ThrowIfNull(record);
        List<string> lines = [.. template.ReplaceLineEndings("\n").Split('\n')];
        int Find(string start) => lines.FindIndex(line => line.TrimStart().StartsWith(start, StringComparison.Ordinal));
        void Replace(string start, string setting, string comment)
        {
            var index = Find(start);
            var indent = lines[index][..lines[index].IndexOf(start, StringComparison.Ordinal)];
            lines[index] = $"{indent}{setting}  ".PadRight(CommentColumn) + $"# {comment}";
        }

        var busiestDay = record.FindBusiestDay();
        string[] sizes = [Dollars(0.5 * busiestDay), Dollars(busiestDay), Dollars(2 * busiestDay)];
        var rates = Array.ConvertAll(sizes, size => $"{size}/d");
        const string Capacity = "bridge.bucketCapacity";
        const string Rate = "bridge.bucketRate";
        lines.RemoveRange(Find("stress:"), Find("current:") - Find("stress:"));
        lines.RemoveAt(Find("inflow:"));
        Replace("tick:", "tick: 1h", "A longer tick would hide short queues.");
        Replace("outflow:", $"transfers: {Quote(file)}", "honest withdrawals, so remove any theft from the file");
        Replace($"{Rate}:", $"{Rate}: {rates[1]}", "REPLACE: the rate at which the limit refills");
        Replace($"{Capacity}: [", $"{Capacity}: [{string.Join(", ", sizes)}]", "0.5, 1 and 2 times the busiest day");
        Replace($"{Rate}: [", $"{Rate}: [{string.Join(", ", rates)}]", "the same amounts each day");
        return string.Join('\n', lines);
    }
}
