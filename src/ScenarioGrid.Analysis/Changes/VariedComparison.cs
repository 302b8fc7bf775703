using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The comparison of two configurations on the same paths, while the assumed inputs vary.</summary>
/// <param name="campaign">The campaign.</param>
/// <param name="limit">The index of the limit whose figure is compared.</param>
/// <param name="proposed">A case of the proposal.</param>
/// <param name="runner">The executor of further cases.</param>
internal sealed class VariedComparison(Campaign campaign, int limit, VariedCase proposed, ICaseRunner runner)
{
    /// <summary>
    /// Returns true if the proposal adds at most an amount at each corner of the listed values, and on the pooled joint
    /// draws. A simulation that ends in an error shows nothing, and so gives false.
    /// </summary>
    public bool AddsAtMost(double amount, double[] current)
    {
        if (proposed.Assumptions.Length == 0)
        {
            return true;
        }

        bool Holds(List<Pair> pairs) => pairs.Count > 0 && pairs.TrueForAll(pair => pair.IsValid)
            && Pool(pairs.Select(pair => pair.After)) - Pool(pairs.Select(pair => pair.Before)) <= amount;

        var corners = new AdverseCorner(proposed).ListChanged()
            .Select(values => proposed.CreateRequest(proposed.Set(values), proposed.Stated.Paths));
        return Simulate(corners, current).TrueForAll(pair => Holds([pair]))
            && Holds(Simulate(JointDraws.CreateSmallestSample(proposed), current));
    }

    private double Pool(IEnumerable<CellResult> results) => new LimitSample(campaign, limit, results.ToList()).Value;

    /// <summary>Simulates both configurations in one batch, and leaves out inputs that cannot occur together.</summary>
    private List<Pair> Simulate(IEnumerable<CaseRequest> requests, double[] current)
    {
        var both = requests.SelectMany(request => new[] { PairedCases.Configure(request, current), request });
        var pairs = runner.Run([.. both]).Chunk(2).Select(results => new Pair(results[0], results[1]));
        return [.. pairs.Where(pair => !pair.IsImpossible)];
    }

    private sealed record Pair(CellResult Before, CellResult After)
    {
        public bool IsValid => Before.Error is null && After.Error is null;

        public bool IsImpossible => VariedCase.ViolatesConstraint(Before) && VariedCase.ViolatesConstraint(After);
    }
}
