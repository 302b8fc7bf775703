using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The predicted time of a whole run on cores like those of this machine.</summary>
/// <remarks>
/// A <see cref="PilotRun"/> measures the time of a tick and the share of the cells that fail.
/// The work after the sweep follows from its budgets.
/// </remarks>
public sealed class RunForecast
{
    /// <summary>The largest number of workers for which a time is predicted.</summary>
    public const int MaxWorkers = 1_000_000;

    /// <summary>The share of the duration that further workers must be able to save in order to be useful.</summary>
    public const double MinSaving = 0.05;

    /// <summary>The CPU seconds of a run besides its simulations and their compilation (measured).</summary>
    private const double StartAndReportSeconds = 3;

    /// <summary>The CPU seconds for starting and stopping a silo (measured).</summary>
    private const double SiloSeconds = 2;

    /// <summary>The extra paths and the completion of stopped cells, as a share of an exhaustive sweep (assumed).
    /// </summary>
    private const double RefinementShare = 0.1;

    /// <summary>The batches in which that work is done (assumed).</summary>
    private const int RefinementBatches = 3;

    /// <summary>The number of cells that the report simulates again for its fan charts and feedback loops.</summary>
    private const int RerunCells = 4;

    /// <summary>The rounds of draws that test the assumed inputs (assumed).</summary>
    private const int AssumptionBatches = 12;

    /// <summary>The time of a draw or a tactic with few paths, in paths of a full block (measured).</summary>
    private const int SmallCasePaths = 32;

    /// <summary>The steps of the searches for conditions, each a full case (assumed).</summary>
    private const int BisectionBatches = 12;

    /// <summary>The most work of those searches, as a share of an exhaustive sweep (assumed).</summary>
    private const double BisectionShare = 0.25;

    private readonly ForecastStage _sweep;
    private readonly ForecastStage[] _checks;

    /// <summary>Creates the forecast from the measurements of a pilot run.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="pilot">The results of some cells on their first paths.</param>
    /// <param name="rate">The CPU seconds for one tick of one path.</param>
    internal RunForecast(Campaign campaign, IReadOnlyList<CellResult> pilot, double rate)
    {
        var (swept, exhaustive) = CountPaths(campaign, pilot);
        var secondsPerPath = rate * campaign.Ticks;
        var timeStep = TimeStepChecker.EstimatePathTicks(campaign, exhaustive);
        SecondsPerPathTick = rate;
        SweepPathTicks = swept * campaign.Ticks;
        _sweep = new ForecastStage(SweepSeconds, secondsPerPath * CountSerialPaths(campaign));
        _checks =
        [
            .. PredictDecision(campaign, exhaustive, secondsPerPath),
            new(rate * timeStep.Total, rate * timeStep.Longest),
            PredictReruns(campaign, secondsPerPath),
        ];
        Omissions = [.. ListOmissions(campaign)];
    }

    /// <summary>The mean CPU seconds for one tick of one path in the sweep.</summary>
    public double SecondsPerPathTick { get; }

    /// <summary>The expected number of path-ticks in the sweep, including its stress cases.</summary>
    public double SweepPathTicks { get; }

    /// <summary>The CPU seconds of the sweep.</summary>
    public double SweepSeconds => SecondsPerPathTick * SweepPathTicks;

    /// <summary>The CPU seconds of the checks after the sweep and of the reruns for the report.</summary>
    public double CheckSeconds => _checks.Sum(stage => stage.CpuSeconds);

    /// <summary>The CPU seconds for starting, compiling and writing the report.</summary>
    public double FixedSeconds { get; private init; }

    /// <summary>The work that the run may need, but that the forecast does not include.</summary>
    public IReadOnlyList<string> Omissions { get; }

    /// <summary>The CPU seconds of the whole run.</summary>
    public double CpuSeconds => SweepSeconds + CheckSeconds + FixedSeconds;

    /// <summary>Returns the duration of the run in seconds, if each worker has an otherwise idle core.</summary>
    public double GetSeconds(int workers) =>
        _sweep.GetSeconds(workers) + _checks.Sum(stage => stage.GetSeconds(workers)) + FixedSeconds;

    /// <summary>Returns the number of workers beyond which more save at most <see cref="MinSaving"/>.</summary>
    public int CountUsefulWorkers()
    {
        var acceptable = GetSeconds(MaxWorkers) / (1 - MinSaving);
        return Enumerable.Range(1, MaxWorkers).First(workers => GetSeconds(workers) <= acceptable);
    }

    /// <summary>Predicts the time of a campaign. This takes a few seconds, and at most half a CPU minute.</summary>
    public static RunForecast Measure(Campaign campaign)
    {
        var pilot = new PilotRun(campaign);
        var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
        var silo = SingleThreadCellSource.IsSuitable(campaign, cells) ? 0 : SiloSeconds;
        return new RunForecast(campaign, pilot.Results, pilot.Rate)
        {
            FixedSeconds = StartAndReportSeconds + silo + pilot.CompilationSeconds,
        };
    }

    /// <summary>Returns the expected number of paths in the sweep, as it will run and without racing.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="pilot">The results of some cells on their first paths. Without any, all cells are taken to pass.
    /// </param>
    internal static (double Swept, double Exhaustive) CountPaths(Campaign campaign, IReadOnlyList<CellResult> pilot)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var stressCases = campaign.StressCases;
        double basePaths = campaign.Paths;
        var allPaths = basePaths * (1 + stressCases.All.Count);
        (double Swept, double Exhaustive) Predict(CellResult result)
        {
            if (result.Error is not null)
            {
                return (0, 0);
            }

            var baseCase = result.EvaluateBaseLimits(campaign);
            var breachesBaseCase = baseCase.Any(limit => limit.Margin < 0);
            var limits = breachesBaseCase
                ? baseCase
                : [.. result.StressCases.SelectMany(criteria => StressCaseVerdict.Evaluate(campaign, criteria))];
            var exhaustive = breachesBaseCase ? basePaths : allPaths;
            if (!Racing.AppliesTo(campaign) || limits.All(limit => limit.Margin >= 0))
            {
                return (exhaustive, exhaustive);
            }

            // A breach that the first paths do not confirm is taken to be confirmed half-way.
            var first = (1.0 + result.StressCases.Count) * Racing.GetFirstPaths(campaign);
            var isClear = limits.Any(limit => limit.Verdict == Verdict.Fail);
            return (Math.Min(exhaustive, isClear ? first : (first + exhaustive) / 2), exhaustive);
        }

        var predicted = pilot.Select(Predict).DefaultIfEmpty((Swept: allPaths, Exhaustive: allPaths)).ToList();
        var named = Math.Min(grid.Count, campaign.Sweep.Presets.Count + (campaign.Current is null ? 0 : 1));
        double Scale(double mean) => mean * (grid.Count - named) + allPaths * named;
        return (Scale(predicted.Average(cell => cell.Swept)), Scale(predicted.Average(cell => cell.Exhaustive)));
    }

    private static IEnumerable<string> ListOmissions(Campaign campaign)
    {
        yield return "the set-up of each case and the size of the report, which grow with the instances";
        if (campaign.Limits.Count > 0)
        {
            yield return "the ticks after the horizon, through which the checks follow late losses";
            yield return "most of the extra paths for undecided limits";
            yield return "the checks of further configurations, if the first ones fail";
        }

        if (StressMapper.IsDefaultFor(campaign))
        {
            yield return "the stress map";
        }
    }

    private static int GetBlockPaths(Campaign campaign) => Math.Min(ScenarioPlan.DefaultBlockPaths, campaign.Paths);

    /// <summary>Returns the paths of a cell that run in sequence: one block for each test of each case.</summary>
    private static double CountSerialPaths(Campaign campaign)
    {
        var doublings = Racing.AppliesTo(campaign)
            ? Math.Ceiling(Math.Log2((double)campaign.Paths / Racing.GetFirstPaths(campaign)))
            : 0;
        return (1 + campaign.StressCases.All.Count) * (1 + doublings) * GetBlockPaths(campaign);
    }

    /// <summary>Predicts the further paths, the tactic searches, the assumed inputs and the bisections.</summary>
    private static ForecastStage[] PredictDecision(Campaign campaign, double exhaustive, double secondsPerPath)
    {
        if (campaign.Limits.Count == 0)
        {
            return [];
        }

        ForecastStage Create(double paths, double serial) => new(secondsPerPath * paths, secondsPerPath * serial);

        // Typically one configuration is confirmed, and another is refuted.
        var assumptionPaths = 2.0 * JointDraws.EstimatePaths(campaign.Paths);
        var tacticPaths = TacticBudget.EstimatePaths(campaign, exhaustive);
        var bisectionPaths = Math.Min((double)BisectionBatches * campaign.Paths, BisectionShare * exhaustive);
        return
        [
            Create(RefinementShare * exhaustive, RefinementBatches * GetBlockPaths(campaign)),
            Create(tacticPaths, TacticBudget.EstimateBatches(campaign) * SmallCasePaths),
            Create(assumptionPaths, AssumptionBatches * SmallCasePaths),
            Create(bisectionPaths, BisectionBatches * GetBlockPaths(campaign)),
        ];
    }

    private static ForecastStage PredictReruns(Campaign campaign, double secondsPerPath)
    {
        var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
        var costCells = campaign.Costs.Count > 0 ? Math.Min(cells, 2) : 0;
        var paths = Math.Min(RerunCells, 2 * cells) * DiagnosticReruns.GetPathCount(campaign)
            + costCells * campaign.Paths;
        return new ForecastStage(secondsPerPath * paths, secondsPerPath * ScenarioPlan.DefaultBlockPaths);
    }
}
