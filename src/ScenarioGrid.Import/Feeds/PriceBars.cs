using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Feeds;

/// <summary>The price that a feed showed, as regular bars. An answer is held until the next one.</summary>
/// <param name="Seconds">The length of a bar.</param>
/// <param name="Bars">The bars, which all lie completely within the history.</param>
internal sealed record PriceBars(long Seconds, IReadOnlyList<PriceBars.Bar> Bars)
{
    private const long Minute = TimeSpan.SecondsPerMinute;
    private const long Hour = TimeSpan.SecondsPerHour;

    /// <summary>The number of rows that a price file needs.</summary>
    private const int MinBars = 3;

    /// <summary>The share of bars without an update above which calibration warns about stale prices.</summary>
    private const double MaxHeldShare = 0.05;

    /// <summary>The history from which bars of an hour give calibration enough returns.</summary>
    private const long MinSpanForHours = 102 * Hour;

    private static readonly long[] Lengths = [Minute, 5 * Minute, 15 * Minute, Hour, 4 * Hour, 12 * Hour, 24 * Hour];

    /// <summary>The number of bars without an update.</summary>
    public int HeldCount => Bars.Count(bar => !bar.HasUpdate);

    /// <summary>Returns the shortest bars of which nearly all have an update, or else the longest.</summary>
    /// <param name="rounds">Rounds with positive answers, in the order of time.</param>
    /// <returns>The bars, or null if the history is too short for a price file.</returns>
    public static PriceBars? Create(FeedRound[] rounds)
    {
        var isLong = rounds[^1].Time - rounds[0].Time >= MinSpanForHours;
        var candidates = Lengths.Where(seconds => seconds >= Hour || !isLong)
            .Select(seconds => Create(rounds, seconds)).Where(bars => bars.Bars.Count >= MinBars).ToArray();
        return Array.Find(candidates, bars => bars.HeldCount <= MaxHeldShare * bars.Bars.Count)
            ?? candidates.LastOrDefault();
    }

    /// <summary>Returns the lines of a price file, with every price multiplied by a factor.</summary>
    public IEnumerable<string> Format(double factor) => Bars.Select(bar => FormatBar(bar, factor))
        .Prepend("time,open,high,low,close");

    private static string FormatBar(Bar bar, double factor)
    {
        double[] prices = [bar.Open, bar.High, bar.Low, bar.Close];
        var fields = prices.Select(price => ValueText.Exact(price * factor));
        return string.Join(',', fields.Prepend(ValueText.Time(bar.Start)));
    }

    private static PriceBars Create(FeedRound[] rounds, long seconds)
    {
        var first = (rounds[0].Time + seconds - 1) / seconds * seconds;
        var next = Array.FindLastIndex(rounds, round => round.Time <= first) + 1;
        var bars = new List<Bar>();
        for (var start = first; start + seconds <= rounds[^1].Time; start += seconds)
        {
            var open = rounds[next - 1].Price;
            var bar = new Bar(start, open, open, open, open, HasUpdate: false);
            for (; next < rounds.Length && rounds[next].Time <= start + seconds; next++)
            {
                var price = rounds[next].Price;
                bar = new Bar(start, open, Math.Max(bar.High, price), Math.Min(bar.Low, price), price, HasUpdate: true);
            }

            bars.Add(bar);
        }

        return new PriceBars(seconds, bars);
    }

    /// <summary>The answers at both ends of a period, and the highest and the lowest during it.</summary>
    internal sealed record Bar(long Start, double Open, double High, double Low, double Close, bool HasUpdate);
}
