using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The rules for what deserves an alert although the verdict is the same.</summary>
/// <remarks>
/// A result is compared with what the receivers were last told, so a slow drift is reported too. A warning or a breach
/// is remembered for a day after it has gone, so one that comes and goes is reported once. All thresholds are assumed.
/// </remarks>
internal static class NewsRules
{
    /// <summary>The factor by which the excess over a limit must grow.</summary>
    private const double MinGrowthFactor = 1.5;

    /// <summary>The share of the limit by which the excess must also grow.</summary>
    private const double MinGrowthShare = 0.25;

    /// <summary>The factor by which the mean must grow while a probability limit is breached.</summary>
    private const double MinMeanGrowthFactor = 2;

    private const int MaxSeenWarnings = 4096;
    private const int MaxListedWarnings = 12;
    private const int MaxWarningsInReason = 3;
    private const int MaxWarningLength = 300;

    private static readonly TimeSpan Memory = TimeSpan.FromDays(1);

    /// <summary>Describes each further limit that is breached, and each breach that has grown much.</summary>
    public static IEnumerable<string> DescribeWorsening(this MonitorRecord monitor, LimitReading[] limits)
    {
        foreach (var limit in limits.Where(IsBreached))
        {
            if (monitor.FindBreach(limit) is not { } known)
            {
                yield return $"newly breached: {limit.Text}";
            }
            else if (HasGrown(limit, known.Excess))
            {
                yield return $"worse: {limit.Measure} went from {known.ValueText} to {limit.ValueText}";
            }
            else if (limit.Comparison[0] == '<' && limit.Mean > MinMeanGrowthFactor * Math.Abs(known.Mean ?? 0))
            {
                // A probability cannot exceed 100 %, however large the loss becomes.
                var measure = limit.Measure[..limit.Measure.LastIndexOf('.')];
                yield return $"worse: {measure}.mean went from {known.MeanText} to {limit.MeanText}";
            }
        }
    }

    /// <summary>Returns as many texts as fit into a reason, and the number of the others.</summary>
    public static string[] Abridge(IEnumerable<string> texts) =>
        List([.. texts.Select(text => text.TrimEnd('.'))], MaxWarningsInReason);

    /// <summary>Adds warnings to an entry, divided into new and known ones.</summary>
    public static MonitorEntry AddWarnings(this MonitorRecord monitor, MonitorEntry entry, string[] warnings)
    {
        var isKnown = warnings.ToLookup(warning => monitor.SeenWarnings.ContainsKey(WarningKey.From(warning)));
        return entry with
        {
            NewWarnings = List([.. isKnown[false]], MaxListedWarnings),
            KnownWarnings = List([.. isKnown[true]], MaxListedWarnings),
        };
    }

    /// <summary>Records the warnings and breaches of an evaluation, which may or may not have been reported.</summary>
    public static MonitorRecord Remember(
        this MonitorRecord monitor, RunProgress.Completed outcome, bool isReported, DateTimeOffset now)
    {
        KnownBreach Update(LimitReading limit)
        {
            var present = new KnownBreach(
                limit.Text, GetExcess(limit), now, limit.ValueText, limit.Mean, limit.MeanText);
            if (isReported || monitor.FindBreach(limit) is not { } known)
            {
                return present;
            }

            if (present.Excess >= known.Excess && (present.Mean ?? 0) >= (known.Mean ?? 0))
            {
                return known with { Time = now };
            }

            // Only a figure that has fallen gets a new baseline, so that a drift of the other still adds up.
            var lowerExcess = present.Excess < known.Excess ? present : known;
            var lowerMean = present.Mean < known.Mean ? present : known;
            return now - known.Time < Memory
                ? known
                : lowerExcess with { Time = now, Mean = lowerMean.Mean, MeanText = lowerMean.MeanText };
        }

        var recent = monitor.Breaches.Where(breach => !isReported && now - breach.Time < Memory);
        var breaches = outcome.Limits.Where(IsBreached).Select(Update).UnionBy(recent, breach => breach.Limit);
        var seen = outcome.Warnings.Select(warning => KeyValuePair.Create(WarningKey.From(warning), now))
            .UnionBy(monitor.SeenWarnings.Where(old => now - old.Value < Memory), warning => warning.Key);
        return monitor with { Breaches = [.. breaches], SeenWarnings = seen.Take(MaxSeenWarnings).ToDictionary() };
    }

    private static KnownBreach? FindBreach(this MonitorRecord monitor, LimitReading limit) =>
        Array.Find(monitor.Breaches, breach => breach.Limit == limit.Text);

    private static bool IsBreached(LimitReading limit) => limit.Verdict == Verdict.Fail;

    private static double GetExcess(LimitReading limit) => Math.Abs((limit.Value ?? limit.Limit) - limit.Limit);

    private static bool HasGrown(LimitReading limit, double knownExcess)
    {
        // An availability of at least 99 % is a limit of 1 % on its complement.
        var isNearOne = limit.Unit == "fraction" && Math.Abs(1 - limit.Limit) < limit.Limit;
        var scale = Math.Abs(isNearOne ? 1 - limit.Limit : limit.Limit);
        return GetExcess(limit) > Math.Max(MinGrowthFactor * knownExcess, knownExcess + MinGrowthShare * scale);
    }

    private static string[] List(string[] warnings, int maxCount)
    {
        var shown = warnings.Take(maxCount).Select(warning => MonitorRules.Shorten(warning, MaxWarningLength));
        var omitted = warnings.Length - maxCount;
        return omitted > 0 ? [.. shown, FormattableString.Invariant($"further warnings: {omitted}")] : [.. shown];
    }
}

/// <summary>A breach of a limit that has been reported.</summary>
/// <param name="Limit">The text of the limit.</param>
/// <param name="Excess">The distance of the value from the limit, in base units.</param>
/// <param name="Time">The last time at which the breach was at least this large.</param>
/// <param name="ValueText">The value for readers.</param>
/// <param name="Mean">For a probability limit, the measure's mean. Otherwise null.</param>
/// <param name="MeanText">That mean for readers.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.KnownBreach")]
[Immutable]
internal sealed record KnownBreach(
    [property: Id(0)] string Limit,
    [property: Id(1)] double Excess,
    [property: Id(2)] DateTimeOffset Time,
    [property: Id(3)] string ValueText,
    [property: Id(4)] double? Mean,
    [property: Id(5)] string? MeanText);
