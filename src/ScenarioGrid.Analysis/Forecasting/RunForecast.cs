using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The predicted time of a whole run on cores like those of this machine.</summary>
/// <remarks>
/// A <see cref="PilotRun"/> measures the time of a tick and the share of the cells that fail, and a
/// <see cref="SmallCasePilot"/> the time of the checks' cases. The work after the sweep depends on what the checks
/// find, so there are three courses. In the shortest, no configuration reaches the checks. In the expected one, one
/// does if the pilot run has not ruled that out. In the longest, several do, and the extra paths are used up.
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

    /// <summary>The configurations that are searched and checked in the longest course (assumed).</summary>
    private const int MaxCheckedCells = 3;

    /// <summary>The rounds in which undecided limits get extra paths (assumed).</summary>
    private const int ExtraPathRounds = 4;

    /// <summary>The factor by which a short pilot run may misjudge the speed (assumed).</summary>
    private const double TimingError = 1.5;

    private readonly ForecastStage _sweep;

    /// <summary>The work after the sweep in each course. Its parts run in sequence, their stages side by side.
    /// </summary>
    private readonly ForecastStage[][] _shortest;
    private readonly ForecastStage[][] _expected;
    private readonly ForecastStage[][] _longest;

    /// <summary>Creates the forecast from the measurements of a pilot run.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="pilot">The results of some cells on their first paths.</param>
    /// <param name="costs">The times of its simulations.</param>
    /// <param name="hasUnfinishedStress">True if a stress outlasts the horizon.</param>
    internal RunForecast(Campaign campaign, IReadOnlyList<CellResult> pilot, TaskCosts costs, bool hasUnfinishedStress)
    {
        var (swept, exhaustive) = CountPaths(campaign, pilot);
        SecondsPerPathTick = costs.PathSeconds / campaign.Ticks;
        SweepPathTicks = swept * campaign.Ticks;
        Omissions = [.. ListOmissions(campaign)];
        _sweep = costs.PredictCases(swept, CountSweepRounds(campaign));

        var work = new CheckWork(campaign, exhaustive, costs, hasUnfinishedStress);
        ForecastStage[] closing = [PredictTimeStep(campaign, exhaustive, costs), work.Report];
        _shortest = [closing];
        if (campaign.Limits.Count == 0)
        {
            _expected = _shortest;
            _longest = [[work.Refinement], closing];
            return;
        }

        ForecastStage[] checks = [work.HiddenLosses, work.Assumptions, work.Confirmation];
        closing = [.. closing, work.RiskReduction];
        _expected = MayPass(campaign, pilot)
            ? [[work.Refinement], [work.Searches], [.. checks, .. closing]]
            : [[work.Refinement], [work.Search], closing];

        var extraPaths = costs.PredictCases(PathBudget.GetTotal(campaign, (long)exhaustive), ExtraPathRounds);
        var cells = (int)Math.Min(MaxCheckedCells, new CellGrid(campaign.Sweep, campaign.Seed).Count);
        ForecastStage[][] checkedCell = [[work.Searches], checks, [work.FurtherWaits]];
        var checkedCells = Enumerable.Repeat(checkedCell, cells).SelectMany(parts => parts);
        _longest = [[work.Refinement + extraPaths], .. checkedCells, [work.Conditions], closing];
    }

    /// <summary>The mean CPU seconds for one tick of one path in the sweep.</summary>
    public double SecondsPerPathTick { get; }

    /// <summary>The expected number of path-ticks in the sweep, including its stress cases.</summary>
    public double SweepPathTicks { get; }

    /// <summary>The CPU seconds of the sweep.</summary>
    public double SweepSeconds => SecondsPerPathTick * SweepPathTicks;

    /// <summary>The CPU seconds of the checks after the sweep and of the reruns for the report.</summary>
    public double CheckSeconds => GetSeconds(_expected, workers: 1);

    /// <summary>The CPU seconds for starting, compiling and writing the report.</summary>
    public double FixedSeconds => SerialSeconds + WarmUpSeconds;

    /// <summary>The work that the run may need, but that the forecast does not include.</summary>
    public IReadOnlyList<string> Omissions { get; }

    /// <summary>The CPU seconds of the whole run.</summary>
    public double CpuSeconds => SweepSeconds + CheckSeconds + FixedSeconds;

    /// <summary>The part of <see cref="FixedSeconds"/> that no worker shortens.</summary>
    private double SerialSeconds { get; init; }

    /// <summary>The other part, which the workers share. A running cluster has already spent it.</summary>
    private double WarmUpSeconds { get; init; }

    /// <summary>Returns the expected duration of the run in seconds, if each worker has an otherwise idle core.
    /// </summary>
    public double GetSeconds(int workers) => GetRunSeconds(_expected, workers);

    /// <summary>Returns the duration if no configuration reaches the checks.</summary>
    public double GetLeastSeconds(int workers) => GetRunSeconds(_shortest, workers) / TimingError;

    /// <summary>Returns the duration if several configurations are checked.</summary>
    public double GetMostSeconds(int workers) => GetRunSeconds(_longest, workers) * TimingError;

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
        var pathSeconds = pilot.Rate * campaign.Ticks;
        var sound = campaign.Limits.Count > 0 ? pilot.Results.FirstOrDefault(result => result.Error is null) : null;
        var (costs, hasUnfinishedStress) = sound is null
            ? (TaskCosts.FromPath(pathSeconds, TaskCosts.UsualContinuationFactor), true)
            : SmallCasePilot.Run(campaign, sound.Cell, pathSeconds);
        return new RunForecast(campaign, pilot.Results, costs, hasUnfinishedStress)
        {
            SerialSeconds = StartAndReportSeconds,
            WarmUpSeconds = silo + pilot.CompilationSeconds,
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
        yield return "the coordinator's own work and the size of the report, which grow with the instances";
        if (StressMapper.IsDefaultFor(campaign))
        {
            yield return "the stress map";
        }
    }

    /// <summary>Returns false if the pilot run has seen every cell that could be checked breach a limit.</summary>
    private static bool MayPass(Campaign campaign, IReadOnlyList<CellResult> pilot)
    {
        bool Breaches(CellResult result) => result.Error is not null
            || result.EvaluateBaseLimits(campaign).Any(limit => limit.Verdict == Verdict.Fail)
            || result.StressCases.SelectMany(criteria => StressCaseVerdict.Evaluate(campaign, criteria))
                .Any(limit => limit.Verdict == Verdict.Fail);

        return campaign.Proposal is { } proposal
            ? !pilot.Any(result => result.Cell == proposal && Breaches(result))
            : pilot.Count(Breaches) < new CellGrid(campaign.Sweep, campaign.Seed).Count;
    }

    /// <summary>Returns the rounds of a cell: its first time slice, and each test of its base case and of the others.
    /// </summary>
    private static double CountSweepRounds(Campaign campaign)
    {
        var doublings = Racing.AppliesTo(campaign)
            ? Math.Ceiling(Math.Log2((double)campaign.Paths / Racing.GetFirstPaths(campaign)))
            : 0;
        return 1 + (campaign.StressCases.All.Count > 0 ? 2 : 1) * (1 + doublings);
    }

    private static ForecastStage PredictTimeStep(Campaign campaign, double exhaustive, TaskCosts costs)
    {
        var (total, longest) = TimeStepChecker.EstimatePathTicks(campaign, exhaustive);
        var length = longest / CoupledSimulation.BlockPaths / campaign.Ticks;
        return total > 0 ? costs.PredictCases(total / campaign.Ticks / length, rounds: 1, length) : default;
    }

    private static double GetSeconds(ForecastStage[][] course, int workers) =>
        course.Sum(part => ForecastStage.GetSeconds(part, workers));

    private double GetRunSeconds(ForecastStage[][] course, int workers) =>
        _sweep.GetSeconds(workers) + GetSeconds(course, workers) + SerialSeconds + WarmUpSeconds / workers;
}
