using System.Globalization;

namespace ScenarioGrid.DelaySwitch;

/// <summary>The network faults to apply to frames from one port to another.</summary>
/// <param name="From">Name of the source port, or * for any port.</param>
/// <param name="To">Name of the destination port, or * for any port.</param>
/// <param name="DelayMs">The mean delay, in milliseconds.</param>
/// <param name="JitterMs">Half-width of the uniform jitter around the delay, in milliseconds.</param>
/// <param name="Loss">Probability that a frame is dropped.</param>
/// <param name="Copy">Probability that a frame is duplicated.</param>
/// <param name="Reorder">Probability that a frame skips the delay and overtakes earlier frames.</param>
internal sealed record Rule(
    string From, string To, double DelayMs, double JitterMs, double Loss, double Copy, double Reorder)
{
    /// <summary>The rule that forwards every frame immediately.</summary>
    public static Rule None { get; } = new("*", "*", 0, 0, 0, 0, 0);

    /// <summary>Reads lines like <c>tap1 tap2 delay=80 jitter=20 loss=0.1 copy=0.01 reorder=0.05</c>.</summary>
    /// <exception cref="FormatException">A line is malformed.</exception>
    public static Rule[] Read(string text) =>
        [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => !line.StartsWith('#'))
            .Select(ReadLine)];

    /// <summary>Returns the last rule that matches a pair of ports.</summary>
    public static Rule FindMatch(Rule[] rules, string from, string to) =>
        rules.LastOrDefault(r => (r.From == "*" || r.From == from) && (r.To == "*" || r.To == to)) ?? None;

    private static Rule ReadLine(string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words.Length < 2)
        {
            throw new FormatException($"'{line}': write FROM TO delay=MS jitter=MS loss=P copy=P reorder=P");
        }

        var rule = None with { From = words[0], To = words[1] };
        foreach (var word in words[2..])
        {
            var parts = word.Split('=');
            var value = double.Parse(parts[^1], NumberStyles.Float, CultureInfo.InvariantCulture);
            rule = parts[0] switch
            {
                "delay" => rule with { DelayMs = value },
                "jitter" => rule with { JitterMs = value },
                "loss" => rule with { Loss = value },
                "copy" => rule with { Copy = value },
                "reorder" => rule with { Reorder = value },
                _ => throw new FormatException($"'{word}': write delay, jitter, loss, copy or reorder"),
            };
        }

        return rule;
    }
}
