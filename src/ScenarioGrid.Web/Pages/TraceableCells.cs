using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Pages;

/// <summary>The cells of a run whose paths can be traced.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Recommendation">The recommendation from the results so far, or null if there is none.</param>
public sealed record TraceableCells(Campaign Campaign, CellGrid Grid, Recommendation? Recommendation)
{
    /// <summary>The cell that the status describes, which is shown by default.</summary>
    public long DefaultCell => Judged?.Index ?? Campaign.Current ?? 0;

    /// <summary>The tightest simulated limit of <see cref="DefaultCell"/> with its case, or null.</summary>
    public LimitResult? Tightest { get; private init; }

    /// <summary>The case that decided the status, as a <see cref="PathSelection.Case"/>.</summary>
    public int DefaultCase
    {
        get
        {
            var stressCases = Campaign.StressCases.All.ToList();
            var named = Tightest is null ? [] : Campaign.GetCases(Campaign.Limits[Tightest.Limit].Measure);
            var first = named.FirstOrDefault() * (stressCases.Count + 1);
            return first + 1 + stressCases.FindIndex(stressCase => stressCase.Name == Tightest?.StressCase);
        }
    }

    /// <summary>The path that is shown by default.</summary>
    public string DefaultPath => PathChoice.CanRank(Campaign) ? PathChoice.Worst : "0";

    /// <summary>The label of the recommendation's cell.</summary>
    public string ChoiceName => ReportData.GetChoiceName(Recommendation, IsPending ? StatusReason.Unfinished : null);

    private bool IsPending { get; init; }

    private EvaluatedCell? Judged =>
        Recommendation is { IsProposal: false, Current: { } current } ? current : Recommendation?.Cell;

    /// <summary>Reads the cells and the recommendation of a run.</summary>
    public static TraceableCells Read(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var state = StoredDecision.GetState(folder);
        var cells = new TraceableCells(state.Campaign, state.Grid, state.Frontier.Recommendation)
        {
            IsPending = state.Evidence.IsPending,
        };
        if (cells.Judged is not { } cell)
        {
            return cells;
        }

        // No path shows an exact figure, so only the simulated limits count.
        var results = LimitResult.List(state.Campaign, cell, state.Results.First(result => result.Cell == cell.Index));
        var simulated = results.Where(result => !result.Outcome.IsExact);
        return cells with { Tightest = LimitResult.FindTightest(state.Campaign, simulated) };
    }
}
