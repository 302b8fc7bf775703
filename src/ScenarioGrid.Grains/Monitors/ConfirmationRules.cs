using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The rules that withhold good news while a snapshot has a jump, a depeg or a new warning.</summary>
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
        List<string> depegs = [];
        List<InputBaseline> baselines = [];
        List<InputBaseline> unconfirmed = [];
        InputReading[] followed =
            [.. readings.Where(item => !item.Input.IsFixed).DistinctBy(item => item.Input.Instance)];
        foreach (var reading in followed)
        {
            var present = ToBaseline(reading);
            var known = monitor.Baselines.Where(old => old.Instance == present.Instance).DefaultIfEmpty(present)
                .ToArray();
            var ownJumps = FindJumps(known, present, reading).ToList();
            var ownWarnings = reading.Warnings.Where(WarningKey.CanHideRisk)
                .ExceptBy(known[^1].WarningKeys, WarningKey.From).ToList();
            var ownDepegs = FindDepegs(known[^1], reading).ToList();
            depegs.AddRange(ownDepegs.Select(depeg => Name(reading, depeg)));
            jumps.AddRange(ownJumps.Select(jump => Name(reading, jump)));
            newWarnings.AddRange(ownWarnings.Select(warning => Name(reading, warning)));
            baselines.AddRange(ownJumps.Count > 0 ? known : Advance(known, present, reading));
            if (ownJumps.Count + ownWarnings.Count + ownDepegs.Count > 0)
            {
                unconfirmed.Add(present);
            }
        }

        var all = readings.SelectMany(reading => reading.Warnings.Select(warning => Name(reading, warning)));
        outcome = outcome with { Warnings = [.. jumps.Union(newWarnings).Union(all).Union(outcome.Warnings)] };
        var next = monitor with { Baselines = [.. baselines], Unconfirmed = [.. unconfirmed] };
        if (unconfirmed.Count > 0)
        {
            var cause = depegs.Count > 0 ? "a price has left its peg" : "the data has a new warning";
            outcome = Withhold(monitor, outcome, jumps.Count > 0 ? null : cause);
        }

        next = next with { Doubts = NewsRules.Abridge([.. jumps, .. depegs, .. newWarnings]) };
        return next.ReportFigures(outcome, followed);
    }

    /// <summary>Accepts the snapshots of the latest evaluation, but no later ones, and makes another one due.</summary>
    /// <exception cref="GridException">
    /// CONFLICT if the monitor is paused, the entry is not the latest evaluation, or there is nothing to confirm.
    /// </exception>
    public static MonitorRecord Confirm(this MonitorRecord monitor, long evaluation, DateTimeOffset now)
    {
        var name = monitor.Definition.Name;
        if (monitor.IsPaused)
        {
            throw new GridException(GridErrorCode.Conflict,
                $"monitor '{name}' is paused; resume it, wait for its next evaluation, and confirm that");
        }

        if (monitor.LastEvaluation?.Number != evaluation)
        {
            throw new GridException(GridErrorCode.Conflict, $"entry {evaluation} is not the latest evaluation of "
                + $"monitor '{name}'; review the latest with 'scenariogrid monitor show {name}' before you confirm it");
        }

        // A client repeats its call if the response is lost.
        if (monitor.ConfirmedEvaluation == evaluation)
        {
            return monitor;
        }

        var confirmed = monitor.Unconfirmed;
        if (confirmed.Length == 0)
        {
            throw new GridException(
                GridErrorCode.Conflict, $"evaluation {evaluation} of monitor '{name}' has no data to confirm");
        }

        var others = monitor.Baselines.Where(old => confirmed.All(baseline => baseline.Instance != old.Instance));
        var next = monitor with
        {
            Baselines = [.. others, .. confirmed], Unconfirmed = [], Doubts = [], ConfirmedEvaluation = evaluation,
        };
        return next.Intervene($"a user confirmed the data ({string.Join("; ", monitor.Doubts)})", now);
    }

    /// <summary>Limits the verdict after an event that may well be real, or after a jump if that is null.</summary>
    private static RunProgress.Completed Withhold(MonitorRecord monitor, RunProgress.Completed outcome, string? cause)
    {
        var previous = cause is null ? monitor.GetLastVerdict() : StatusReason.Checked;
        StatusReason[] candidates = [outcome.Reason, StatusReason.Condition, previous];
        var worst = candidates.MaxBy(MonitorRules.GetSeverity);
        var advice = cause is null
            ? "the data has jumped; replace it if it is wrong, or confirm it"
            : $"{cause}; wait until that ends, or check that the campaign allows for it and confirm it";

        // The evaluation under review becomes the next entry of the history.
        var command = FormattableString.Invariant(
            $"scenariogrid monitor resume {monitor.Definition.Name} --confirm {monitor.Entries + 1}");
        var summary = $"a better verdict is withheld, because {advice} with '{command}'";
        return worst == outcome.Reason
            ? outcome
            : outcome with { Reason = worst, Summary = summary, Withheld = outcome.Reason };
    }

    private static InputBaseline ToBaseline(InputReading reading)
    {
        var dust = reading.GetValue(ProtocolAnswers.DustBorrowers);
        InstanceFigure OmitDust(InstanceFigure figure) => figure.Name == "borrowers" && dust > 0
            ? Figures.Create(figure.Name, figure.Label, figure.Value - dust, Count.Info)
            : figure;
        var figures = reading.Figures.Where(figure => FindTest(figure.Name) is not null).Select(OmitDust);
        var keys = reading.Warnings.Select(WarningKey.From);
        return new InputBaseline(reading.Input.Instance, reading.Input.DataTime, [.. figures], [.. keys])
        {
            Pegs = reading.ListPegged().ToDictionary(price => price.Name, price => FigureRules.GetNextLevel(0, price)),
        };
    }

    /// <summary>Adopts the figures of a plausible snapshot. An accepted warning stays so while it lasts.</summary>
    private static InputBaseline[] Advance(InputBaseline[] known, InputBaseline present, InputReading reading)
    {
        double GetNextPeg(InstanceFigure price)
        {
            var peg = GetPeg(known[^1], price);
            return FigureRules.IsDepeg(peg, price.Value) ? peg : FigureRules.GetNextLevel(peg, price);
        }

        var latest = present with
        {
            WarningKeys = [.. present.WarningKeys.Intersect(known[^1].WarningKeys)],
            Pegs = reading.ListPegged().ToDictionary(price => price.Name, GetNextPeg),
        };
        return present.Time - known[0].Time < BaselinePeriod ? [known[0], latest] : [latest];
    }

    private static double GetPeg(InputBaseline known, InstanceFigure price) =>
        known.Pegs.GetValueOrDefault(price.Name, FigureRules.GetPar(price));

    private static IEnumerable<string> FindDepegs(InputBaseline known, InputReading reading) => reading.ListPegged()
        .Where(price => FigureRules.IsDepeg(GetPeg(known, price), price.Value))
        .Select(price => FigureRules.DescribeMove(GetPeg(known, price), price));

    private static IEnumerable<string> FindJumps(InputBaseline[] known, InputBaseline present, InputReading reading)
    {
        string? Compare(InstanceFigure old) =>
            DescribeJump(old, Array.Find(present.Figures, figure => figure.Name == old.Name), reading);
        var earlier = known.SelectMany(baseline => baseline.Figures)
            .Where(figure => !reading.IsReconciled || IsPrice(figure.Name));
        return earlier.GroupBy(figure => figure.Name)
            .SelectMany(values => values.Select(Compare).OfType<string>().TakeLast(1));
    }

    /// <summary>Describes a jump, or returns null. A missing amount is 0, and a missing price has no holder.</summary>
    private static string? DescribeJump(InstanceFigure before, InstanceFigure? after, InputReading reading)
    {
        if (IsPrice(before.Name)
            && (after is null || !(reading.IsMaterial(before.HeldValue) || reading.IsMaterial(after.HeldValue))))
        {
            return null;
        }

        if (!string.Equals(before.Factor, after?.Factor, StringComparison.OrdinalIgnoreCase))
        {
            return $"{before.Label} follows {after?.Factor} instead of {before.Factor}";
        }

        return FindTest(before.Name)!(before.Value, after?.Value ?? 0)
            ? $"{before.Label} went from {before.Text} to {after?.Text ?? "none"}, which is implausible"
            : null;
    }

    /// <summary>Returns the test for a jump that can hide risk, or null if the figure has none.</summary>
    private static Func<double, double, bool>? FindTest(string figure) => figure switch
    {
        "borrowers" or "positions" => HasLostAccounts,
        "debt" or "longValue" or "shortValue" or "heldValue" => HasShrunk,
        "supplied" or "equity" => HasGrown,
        ProtocolAnswers.InitialBadDebt => (before, after) => FigureRules.IsLargerLoss(after, before),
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
