using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Monitoring.Snapshots;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>The rules that withhold good news while a snapshot has an implausible jump or a new warning.</summary>
/// <remarks>
/// A doubtful snapshot never becomes a baseline by itself, so repeating a faulty export confirms nothing. Each instance
/// has two baselines: its latest plausible snapshot, and one that is renewed daily and reveals a jump in several steps.
/// All thresholds are assumed.
/// </remarks>
internal static class ConfirmationRules
{
    private const double MaxAmountFactor = 2;
    private const double MaxMarketFactor = 3;
    private const double MaxLostAccountShare = 0.2;

    /// <summary>The number of accounts that may leave a book of any size.</summary>
    private const int OrdinaryDepartures = 5;

    private static readonly TimeSpan BaselinePeriod = TimeSpan.FromDays(1);

    /// <summary>Returns the record with its new baselines, and the outcome that the snapshots justify.</summary>
    public static (MonitorRecord Monitor, RunProgress.Completed Outcome) Review(
        this MonitorRecord monitor, RunProgress.Completed outcome, InputReading[] readings)
    {
        List<string> jumps = [];
        List<string> newWarnings = [];
        List<InputBaseline> baselines = [];
        List<InputBaseline> unconfirmed = [];
        foreach (var reading in readings.Where(item => !item.Input.IsFixed).DistinctBy(item => item.Input.Instance))
        {
            var present = ToBaseline(reading);
            var known = monitor.Baselines.Where(old => old.Instance == present.Instance).DefaultIfEmpty(present)
                .ToArray();
            var ownJumps = FindJumps(known, reading).ToList();
            var ownWarnings = reading.Warnings.ExceptBy(known[^1].WarningKeys, WarningKey.From).ToList();
            jumps.AddRange(ownJumps.Select(jump => Name(reading, jump)));
            newWarnings.AddRange(ownWarnings.Select(warning => Name(reading, warning)));
            baselines.AddRange(ownJumps.Count > 0 ? known : Advance(known, present));
            if (ownJumps.Count + ownWarnings.Count > 0)
            {
                unconfirmed.Add(present);
            }
        }

        var all = readings.SelectMany(reading => reading.Warnings.Select(warning => Name(reading, warning)));
        outcome = outcome with { Warnings = [.. jumps.Union(newWarnings).Union(all).Union(outcome.Warnings)] };
        var next = monitor with { Baselines = [.. baselines], Unconfirmed = [.. unconfirmed] };
        return (next, unconfirmed.Count == 0 ? outcome : Withhold(monitor, outcome, hasJump: jumps.Count > 0));
    }

    /// <summary>Accepts the snapshots of the latest evaluation, but no later ones, and makes another one due.</summary>
    public static MonitorRecord Confirm(this MonitorRecord monitor)
    {
        var confirmed = monitor.Unconfirmed;
        var others = monitor.Baselines.Where(old => confirmed.All(baseline => baseline.Instance != old.Instance));
        return confirmed.Length == 0
            ? monitor
            : monitor with { Baselines = [.. others, .. confirmed], Unconfirmed = [], PlannedInputs = [] };
    }

    private static RunProgress.Completed Withhold(MonitorRecord monitor, RunProgress.Completed outcome, bool hasJump)
    {
        var previous = hasJump ? monitor.GetLastVerdict() : RunStatus.Pass;
        RunStatus[] candidates = [outcome.Status, RunStatus.Conditional, previous];
        var status = candidates.MaxBy(MonitorRules.GetSeverity);
        var summary = $"a better verdict is withheld, because the data has {(hasJump ? "jumped" : "a new warning")}; "
            + $"correct the data, or confirm it with 'scenariogrid monitor resume {monitor.Definition.Name}'";
        return status == outcome.Status
            ? outcome
            : outcome with { Status = status, Summary = summary, Withheld = outcome.Status };
    }

    private static InputBaseline ToBaseline(InputReading reading) => new(
        reading.Input.Instance, reading.Input.DataTime,
        Array.FindAll(reading.Figures, figure => FindTest(figure.Name) is not null),
        [.. reading.Warnings.Select(WarningKey.From)]);

    /// <summary>Adopts the figures of a plausible snapshot. An accepted warning stays so while it lasts.</summary>
    private static InputBaseline[] Advance(InputBaseline[] known, InputBaseline present)
    {
        var latest = present with { WarningKeys = [.. present.WarningKeys.Intersect(known[^1].WarningKeys)] };
        return present.Time - known[0].Time < BaselinePeriod ? [known[0], latest] : [latest];
    }

    private static IEnumerable<string> FindJumps(InputBaseline[] known, InputReading reading)
    {
        var earlier = known.SelectMany(baseline => baseline.Figures).ToLookup(figure => figure.Name);
        foreach (var figure in reading.Figures.Where(figure => !reading.IsReconciled || IsPrice(figure.Name)))
        {
            if (FindTest(figure.Name) is { } isJump
                && earlier[figure.Name].LastOrDefault(old => isJump(old.Value, figure.Value)) is { } before)
            {
                yield return $"{figure.Label} went from {before.Text} to {figure.Text}, which is implausible";
            }
        }
    }

    /// <summary>Returns the test for a jump that can hide risk, or null if the figure has none.</summary>
    private static Func<double, double, bool>? FindTest(string figure) => figure switch
    {
        "borrowers" or "positions" => HasLostAccounts,
        "debt" or "longValue" or "shortValue" or "heldValue" => HasShrunk,
        "supplied" or "equity" => HasGrown,
        "depth200Bps" => HasSoared,
        _ when IsPrice(figure) => (before, after) => HasSoared(before, after) || HasSoared(after, before),
        _ => null,
    };

    private static bool HasLostAccounts(double before, double after) =>
        before - after > Math.Max(MaxLostAccountShare * before, OrdinaryDepartures);

    private static bool HasShrunk(double before, double after) => after * MaxAmountFactor < before;

    private static bool HasGrown(double before, double after) => after > MaxAmountFactor * Math.Abs(before);

    private static bool HasSoared(double from, double to) => to > MaxMarketFactor * from;

    private static bool IsPrice(string figure) =>
        figure == "markPrice" || figure.StartsWith("price.", StringComparison.Ordinal);

    private static string Name(InputReading reading, string text) => $"{reading.Input.Instance}: {text}";
}
