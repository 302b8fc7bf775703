using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The ticks that the option <c>--ticks</c> selects, from the first to the last inclusive.</summary>
internal readonly record struct TickRange(int First, int Last)
{
    /// <summary>Parses one value or "first..last". Both are either times, such as 90m, or tick numbers.</summary>
    /// <remarks>A range of times selects every tick that overlaps it. One time selects the tick it falls in.</remarks>
    /// <param name="text">The range, or null for all ticks.</param>
    /// <param name="grid">The time grid of the campaign.</param>
    /// <exception cref="Output.CommandException">The text is not a range within the horizon.</exception>
    public static TickRange Parse(string? text, TimeGrid grid)
    {
        if (text is null)
        {
            return new TickRange(0, grid.Count - 1);
        }

        var parts = text.Split("..");
        var range = parts.Length <= 2
            ? ParseTimes(parts[0], parts[^1], grid) ?? ParseNumbers(parts[0], parts[^1], grid)
            : null;
        var horizon = QuantityFormat.Text(grid.Horizon, Second.Info);
        CommonOptions.Require(range is not null, FormattableString.Invariant(
            $"--ticks is '{text}'; write times within {horizon}, as in 0s..90s, or ticks within 0..{grid.Count - 1}"));
        return range!.Value;
    }

    /// <summary>Returns true if the range includes a tick.</summary>
    public bool Contains(int tick) => tick >= First && tick <= Last;

    private static TickRange? ParseTimes(string fromText, string untilText, TimeGrid grid)
    {
        if (ParseTime(fromText) is not { } from || ParseTime(untilText) is not { } until
            || from > until || until > grid.Horizon)
        {
            return null;
        }

        var first = grid.IndexAt(from);
        var last = grid.IndexAt(until);
        return new TickRange(first, last > first && grid.GetStart(last) == until ? last - 1 : last);
    }

    private static TickRange? ParseNumbers(string firstText, string lastText, TimeGrid grid) =>
        int.TryParse(firstText, NumberStyles.None, CultureInfo.InvariantCulture, out var first)
        && int.TryParse(lastText, NumberStyles.None, CultureInfo.InvariantCulture, out var last)
        && first <= last && last < grid.Count
            ? new TickRange(first, last)
            : null;

    private static double? ParseTime(string text)
    {
        foreach (var (suffix, factor) in Second.Info.Suffixes)
        {
            const NumberStyles Styles = NumberStyles.AllowDecimalPoint | NumberStyles.AllowTrailingWhite;
            if (text.EndsWith(suffix, StringComparison.Ordinal)
                && double.TryParse(text[..^suffix.Length], Styles, CultureInfo.InvariantCulture, out var number)
                && number >= 0)
            {
                // Rounding removes the error of the product, so that 1.1h is exactly the start of a tick.
                return Math.Round(number * factor, 6);
            }
        }

        return null;
    }
}
