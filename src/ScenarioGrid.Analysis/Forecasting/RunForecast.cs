using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The predicted CPU time of a whole run on this machine.</summary>
/// <remarks>
/// A <see cref="PilotRun"/> measures the time of a tick, the gain from sharing, and the share of the cells that fail.
/// The work after the sweep follows from its budgets.
/// </remarks>
/// <param name="SecondsPerPathTick">The mean CPU seconds for one tick of one path in the sweep.</param>
/// <param name="SweepPathTicks">The expected number of path-ticks in the sweep, including its stress cases.</param>
/// <param name="CheckSeconds">The CPU seconds of the checks after the sweep and of the reruns for the report.</param>
/// <param name="FixedSeconds">The CPU seconds for starting, compiling and writing the report.</param>
public sealed record RunForecast(
    double SecondsPerPathTick, double SweepPathTicks, double CheckSeconds, double FixedSeconds)
{
    /// <summary>The CPU seconds of a run besides its simulations and their compilation (measured).</summary>
    private const double StartAndReportSeconds = 3;

    /// <summary>The CPU seconds for starting and stopping a silo (measured).</summary>
    private const double SiloSeconds = 2;

    /// <summary>The extra paths and the completion of stopped cells, as a share of an exhaustive sweep (assumed).
    /// </summary>
    private const double RefinementShare = 0.1;

    /// <summary>The number of cells that the report simulates again for its fan charts and feedback loops.</summary>
    private const int RerunCells = 4;

    /// <summary>The CPU seconds of the sweep.</summary>
    public double SweepSeconds => SecondsPerPathTick * SweepPathTicks;

    /// <summary>The CPU seconds of the whole run.</summary>
    public double CpuSeconds => SweepSeconds + CheckSeconds + FixedSeconds;

    /// <summary>Returns the duration of the run in seconds, on a number of otherwise idle cores.</summary>
    public double GetSeconds(int cores) => (SweepSeconds + CheckSeconds) / cores + FixedSeconds;

    /// <summary>Predicts the time of a campaign. This takes a few seconds, and at most half a CPU minute.</summary>
    public static RunForecast Measure(Campaign campaign)
    {
        var pilot = new PilotRun(campaign);
        var (swept, exhaustive) = CountPaths(campaign, pilot.Results);

        // The cases after the sweep differ from the cells in other inputs, so they share less work.
        var checkRate = (pilot.FirstRate + pilot.SweepRate) / 2;
        var checkSeconds = campaign.Ticks * (checkRate * CountCheckPaths(campaign, exhaustive)
            + pilot.FirstRate * CountUnsharedPaths(campaign, exhaustive));
        var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
        var silo = SingleThreadCellSource.IsSuitable(campaign, cells) ? 0 : SiloSeconds;
        var fixedSeconds = StartAndReportSeconds + silo + pilot.CompilationSeconds;
        return new RunForecast(pilot.SweepRate, swept * campaign.Ticks, checkSeconds, fixedSeconds);
    }

    /// <summary>Returns the expected number of paths in the sweep, as it will run and without racing.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="pilot">The results of some cells on their first paths. Without any, all cells are taken to pass.
    /// </param>
    internal static (double Swept, double Exhaustive) CountPaths(Campaign campaign, IReadOnlyList<CellResult> pilot)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var stressCases = campaign.StressCases;
        double basePaths = campaign.InitialPaths;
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

    /// <summary>Returns the expected paths of the tactic searches, the assumed inputs and the further paths.</summary>
    private static double CountCheckPaths(Campaign campaign, double exhaustive)
    {
        // Typically one configuration is confirmed, and another is refuted and gets its break-even value.
        var assumptions = 2.0 * JointDraws.EstimatePaths(campaign.InitialPaths);
        return campaign.Limits.Count == 0
            ? 0
            : assumptions + RefinementShare * exhaustive + TacticBudget.EstimatePaths(campaign, exhaustive);
    }

    /// <summary>Returns the work of the time-step check and the report, in paths of the campaign's grid.</summary>
    private static double CountUnsharedPaths(Campaign campaign, double exhaustive)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var reported = Math.Min(grid.Count, 2);
        var fullCases = campaign.Costs.Count > 0 ? 1 : 0;
        return TimeStepChecker.EstimatePathTicks(campaign, exhaustive) / campaign.Ticks
            + Math.Min(RerunCells, 2 * grid.Count) * DiagnosticReruns.GetPathCount(campaign)
            + (double)reported * fullCases * campaign.InitialPaths;
    }
}
