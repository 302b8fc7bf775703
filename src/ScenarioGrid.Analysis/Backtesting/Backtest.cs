using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>Runs campaigns and returns their results in the same order.</summary>
public delegate Task<IReadOnlyList<EventRun>> CampaignBatchRunner(IReadOnlyList<Campaign> campaigns);

/// <summary>The replay of recorded events with a campaign, and the comparison with what was liquidated.</summary>
/// <remarks>
/// Each event is an ordinary campaign. Its cells are the campaign's borrowers and passive borrowers. The scores are
/// statistics of these cells, so a cluster does not have to return the values of single paths.
/// </remarks>
public sealed class Backtest
{
    private const string ErrorMeasure = "forecastError";
    private const string PolicyParameter = "policy";
    private const string PassivePolicy = "passive";
    private const string ShareParameter = "responsiveShare";

    private readonly EventReplay _replay;
    private readonly IReadOnlyList<RecordedEvent> _events;
    private readonly Campaign[] _campaigns;

    private Backtest(EventReplay replay, IReadOnlyList<RecordedEvent> events, DiagnosticBag problems)
    {
        _replay = replay;
        _events = events;
        string[] sweep = IsPassive ? [] : [$"sweep={{{Lender}.{PolicyParameter}: [{Policy}, {PassivePolicy}]}}"];
        _campaigns = [.. events.Select(recorded => CreateCampaign(recorded, "", sweep, problems)).OfType<Campaign>()];
    }

    /// <summary>The campaign of each event.</summary>
    public IReadOnlyList<Campaign> Campaigns => _campaigns;

    private string Lender => _replay.Lender.Name;

    private string Policy => _replay.Lender.Kind.IndexOf(PolicyParameter) is >= 0 and var index
        ? _replay.Lender.Kind.Parameters[index].Choices![(int)_replay.Lender.Values[index]]
        : PassivePolicy;

    private bool IsPassive => Policy == PassivePolicy;

    /// <summary>Creates the campaigns of the events. Returns null after reporting at least one error.</summary>
    /// <param name="replay">The campaign and the instances that receive the data of an event.</param>
    /// <param name="events">At least one event, in order of time.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public static Backtest? Create(EventReplay replay, IReadOnlyList<RecordedEvent> events, DiagnosticBag problems)
    {
        var backtest = new Backtest(replay, events, problems);
        return backtest._campaigns.Length < events.Count ? null : backtest;
    }

    /// <summary>Runs and scores the events.</summary>
    /// <param name="run">Runs the campaigns.</param>
    /// <param name="leaveOneOut">
    /// Whether to run each event again with the responsive share fitted to the other events. This is skipped if the
    /// borrowers are passive, or if the other events of some event have no debt at risk.
    /// </param>
    public async Task<BacktestResult> RunAsync(CampaignBatchRunner run, bool leaveOneOut)
    {
        ArgumentNullException.ThrowIfNull(run);
        var runs = await run(_campaigns);
        EventScore[] scores = [.. runs.Select((done, index) => new EventScore(_events[index], done,
            ReadForecast(_campaigns[index], done.Results[0]), ReadForecast(_campaigns[index], done.Results[^1])))];
        scores = [.. scores.Select(score => score with { BaselineCrps = ScoreBaseline(score, scores) })];
        if (leaveOneOut && !IsPassive && scores.All(score => Others(score, scores).Any(HasDebtAtRisk)))
        {
            scores = await AddLeaveOneOutAsync(scores, run);
        }

        return new BacktestResult(_replay.Campaign, Lender, scores);
    }

    /// <summary>
    /// Scores the forecast that needs no model: the liquidated shares of the other events, each equally likely, times
    /// this event's debt. Returns NaN if there are fewer than two other events.
    /// </summary>
    /// <remarks>
    /// The plain CRPS of a few values overstates that of their distribution, which would inflate the skill. This is the
    /// fair score of C. Ferro, "Fair scores for ensemble forecasts", Q. J. R. Meteorol. Soc. 140 (2014).
    /// </remarks>
    private static double ScoreBaseline(EventScore score, EventScore[] all)
    {
        double[] errors =
            [.. Others(score, all).Select(other => other.Actual / other.Debt * score.Debt - score.Actual)];
        if (errors.Length < 2)
        {
            return double.NaN;
        }

        var plain = new ContinuousRankedProbabilityScore().Evaluate(new Sample(errors)).Value;
        var spread = errors.Average(Math.Abs) - plain;
        return Math.Max(0, plain - spread / (errors.Length - 1));
    }

    private static bool HasDebtAtRisk(EventScore score) => score.Passive.Mean > 0;

    /// <summary>Returns the events that share no time with an event, and so cannot contain its outcome.</summary>
    private static IEnumerable<EventScore> Others(EventScore score, EventScore[] all) =>
        all.Where(other => other.Event.End <= score.Event.Start || other.Event.Start >= score.Event.End);

    private async Task<EventScore[]> AddLeaveOneOutAsync(EventScore[] scores, CampaignBatchRunner run)
    {
        var problems = new DiagnosticBag();
        var shares = new List<double>();
        var campaigns = new List<Campaign>();
        foreach (var score in scores)
        {
            var others = Others(score, scores).Select(other => (other.Actual, other.Passive.Mean));
            var share = BehaviourFit.FitResponsiveShare(others).Value;
            var setting = $"scenario.instances.{Lender}.{ShareParameter}={QuantityFormat.Exact(share, Fraction.Info)}";
            shares.Add(share);
            campaigns.Add(
                CreateCampaign(score.Event, "-refit", [setting], problems) ?? throw new CampaignException(problems));
        }

        var runs = await run(campaigns);
        RefittedForecast Read(int index) =>
            new(shares[index], runs[index], ReadForecast(campaigns[index], runs[index].Results[0]));
        return [.. scores.Select((score, index) => score with { LeaveOneOut = Read(index) })];
    }

    private Campaign? CreateCampaign(RecordedEvent recorded, string suffix, string[] settings, DiagnosticBag problems)
    {
        var measure = $"{Lender}.{EventReplay.LiquidatedMeasure}";
        var actual = recorded.Liquidated.ToString("F2", CultureInfo.InvariantCulture);
        string[] scoring =
        [
            $"measures={{{ErrorMeasure}: {measure} + -{actual} USD}}",
            $"objectives={{score: minimise {ErrorMeasure}.crps, lowerEnd: minimise {measure}.p5}}",
        ];
        return _replay.CreateCampaign(recorded, suffix, [.. scoring, .. settings], problems);
    }

    private Forecast ReadForecast(Campaign campaign, CellResult result)
    {
        var statistics = campaign.Statistics.ToList();
        double Read(string measure, string statistic) =>
            result.At(campaign.IndexOfMeasure(measure), statistics.IndexOf(statistic), statistics.Count).Value;

        var liquidated = $"{Lender}.{EventReplay.LiquidatedMeasure}";
        return new Forecast(
            Read(liquidated, "mean"), Read(liquidated, "p5"), Read(liquidated, "p95"), Read(ErrorMeasure, "crps"));
    }
}
