using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The typical work of each step after the sweep, for one configuration.</summary>
/// <remarks>
/// The constants are rounded from runs of the templates and of a dozen examples, in which most steps took between half
/// and twice their typical work.
/// </remarks>
/// <param name="campaign">The campaign.</param>
/// <param name="exhaustive">The paths of its sweep without racing.</param>
/// <param name="costs">The times of its simulations.</param>
/// <param name="hasUnfinishedStress">True if a stress outlasts the horizon, so that more cases are continued.</param>
internal sealed class CheckWork(Campaign campaign, double exhaustive, TaskCosts costs, bool hasUnfinishedStress)
{
    /// <summary>The rounds of one tactic search: its design, its pattern search and its confirmation.</summary>
    private const int SearchRounds = 10;

    /// <summary>The base case, the most dangerous stress case, and all the others side by side.</summary>
    private const int MaxSearchesInSequence = 3;

    /// <summary>The tactics that a search leaves as further cases to check.</summary>
    private const int CasesPerSearch = 2;

    /// <summary>The paths on which a case is continued if its stresses have ended.</summary>
    private const int ScreenedPaths = 48;

    /// <summary>The paths of the two rounds of draws that a limit needs at least.</summary>
    private const int MinDrawnPaths = 512;

    /// <summary>The tightest cases, in which the assumed inputs are drawn.</summary>
    private const int MaxDrawnCases = 2;

    /// <summary>The rounds of a check that takes a closer look at what its first round has shown.</summary>
    private const int CheckRounds = 3;

    /// <summary>The rounds in which a growing loss gets up to four waits, each followed by its control.</summary>
    private const int WaitRounds = 8;

    /// <summary>The rounds that locate the value at which a condition fails.</summary>
    private const int BisectionRounds = 10;

    /// <summary>The completion of stopped cells and their neighbours, as a share of the exhaustive sweep.</summary>
    private const double RefinementShare = 0.1;

    /// <summary>The cells that the report simulates again for its fan charts and feedback loops.</summary>
    private const int RerunCells = 4;

    /// <summary>The check of the time step in paths, which its budget keeps similar in most campaigns.</summary>
    private const int TimeStepPaths = 1200;

    /// <summary>The factor by which its finer grid lengthens a path.</summary>
    private const int FineGridFactor = 4;

    private readonly int _cases = 1 + campaign.StressCases.All.Count;
    private readonly int _attacks = TacticBudget.CountSearchedAttacks(campaign);

    /// <summary>One tactic search.</summary>
    public ForecastStage Search => SearchCount == 0
        ? default
        : costs.PredictSmallCases(TacticBudget.EstimatePaths(campaign, exhaustive) / SearchCount, SearchRounds);

    /// <summary>All tactic searches.</summary>
    public ForecastStage Searches =>
        new(SearchCount * Search.CpuSeconds, Math.Min(_cases, MaxSearchesInSequence) * Search.SerialSeconds);

    /// <summary>The checks of the horizon, the peaks and the losses without a limit.</summary>
    public ForecastStage HiddenLosses => costs.PredictCases(
        CheckedCases * (hasUnfinishedStress ? campaign.Paths : ScreenedPaths), CheckRounds,
        length: 1 + costs.ContinuationFactor);

    /// <summary>The further waits that the check of the horizon tries in one case while a loss keeps growing.</summary>
    public ForecastStage FurtherWaits =>
        costs.PredictCases(WaitRounds * ScreenedPaths, WaitRounds, costs.ContinuationFactor);

    /// <summary>The draws of the assumed inputs.</summary>
    public ForecastStage Assumptions => costs.PredictSmallCases(
        Math.Min(CheckedCases, MaxDrawnCases) * Math.Max(MinDrawnPaths, JointDraws.EstimatePaths(campaign.Paths)),
        CheckRounds, DrawLength);

    /// <summary>The search for the inputs on which a conditional configuration depends.</summary>
    public ForecastStage Conditions => Assumptions + costs.PredictCases(campaign.Paths, BisectionRounds, DrawLength);

    /// <summary>The test on fresh paths.</summary>
    public ForecastStage Confirmation => costs.PredictCases(_cases * campaign.Paths, rounds: 1);

    /// <summary>The comparison of a proposal with the current configuration, at the peaks and later.</summary>
    public ForecastStage RiskReduction => campaign.Proposal is null
        ? default
        : costs.PredictCases(2.0 * _cases * campaign.Paths, CheckRounds, costs.ContinuationFactor);

    /// <summary>The further paths of the cells near the recommendation.</summary>
    public ForecastStage Refinement => costs.PredictCases(RefinementShare * exhaustive, rounds: 2);

    /// <summary>The check of the time step.</summary>
    public ForecastStage TimeStep =>
        costs.PredictCases((double)TimeStepPaths / FineGridFactor, rounds: 1, FineGridFactor);

    /// <summary>The simulations for the report.</summary>
    public ForecastStage Report
    {
        get
        {
            var cells = new CellGrid(campaign.Sweep, campaign.Seed).Count;
            var costCells = campaign.Costs.Count > 0 ? Math.Min(cells, 2) : 0;
            var reruns = Math.Min(RerunCells, 2 * cells) * DiagnosticReruns.GetPathCount(campaign);
            return costs.PredictCases(reruns + costCells * campaign.Paths, rounds: 1);
        }
    }

    private int SearchCount => CountSearches(campaign);

    private int CheckedCases => _cases * (1 + CasesPerSearch * _attacks);

    private double DrawLength => hasUnfinishedStress ? costs.ContinuationFactor : 1;

    /// <summary>Returns the number of tactic searches against a configuration that passes.</summary>
    public static int CountSearches(Campaign campaign) => campaign.Limits.Count > 0
        ? TacticBudget.CountSearchedAttacks(campaign) * (1 + campaign.StressCases.All.Count)
        : 0;
}
