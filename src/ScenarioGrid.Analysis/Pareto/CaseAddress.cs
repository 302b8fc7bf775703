using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The base case or one stress case of a cell.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="StressCase">The position of the stress case in the campaign, or null for the base case.</param>
internal readonly record struct CaseAddress(long Cell, int? StressCase)
{
    /// <summary>Returns the estimates of the objectives and limits in this case, or none if it was skipped.</summary>
    public Estimate[] GetCriteria(Campaign campaign, CellResult result) => StressCase is { } index
        ? result.StressCases.ElementAtOrDefault(index) ?? []
        : result.GetBaseCriteria(campaign);

    /// <summary>Returns the base case and the stress cases that a result contains.</summary>
    public static IEnumerable<CaseAddress> FindAll(CellResult result) => result.StressCases
        .Select((_, index) => new CaseAddress(result.Cell, index))
        .Prepend(new CaseAddress(result.Cell, StressCase: null));

    /// <summary>Returns the number of paths of this case in a cell that racing has not stopped.</summary>
    public int CountPaths(Campaign campaign, CellResult result) => Math.Max(
        campaign.Paths, StressCase is null ? result.Paths : Estimate.CountPaths(GetCriteria(campaign, result)));

    /// <summary>Returns the values of the uncertainties in this case. It is empty for the base case.</summary>
    public double[] GetUncertainties(Campaign campaign, CellResult result) => StressCase is { } index
        ? StressCaseSettings.Get(campaign, index, result.GetBaseCriteria(campaign), result.StressCases)
        : [];

    /// <summary>Creates the request that simulates this case with the random numbers of the sweep.</summary>
    public CaseRequest CreateRequest(Campaign campaign, CellGrid grid, CellResult result, int paths) =>
        new([.. grid.Settings(Cell), .. GetUncertainties(campaign, result)], paths);

    /// <summary>Creates the same request for only the measures that the cell's result keeps of this case.</summary>
    public CaseRequest CreateMinimalRequest(Campaign campaign, CellGrid grid, CellResult result, int paths) =>
        CreateRequest(campaign, grid, result, paths) with { MeasuresOnlyCriteria = StressCase is not null };
}
