using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Cases;

/// <summary>What the <see cref="FreeCredit"/> of one instance has recorded in one named case.</summary>
/// <param name="Instance">The position of the instance.</param>
/// <param name="Case">The index of the named case.</param>
/// <param name="Columns">The value of each <see cref="CreditFact"/> on every path.</param>
public sealed record CreditReport(int Instance, int Case, IReadOnlyList<double[]> Columns)
{
    /// <summary>The value of a fact on every path.</summary>
    public double[] this[CreditFact fact] => Columns[(int)fact];

    /// <summary>Returns the positions of the instances that report.</summary>
    public static IEnumerable<int> FindOwners(Campaign campaign) => Enumerable.Range(0, campaign.Instances.Count)
        .Where(index => FreeCredit.IsPartOf(campaign.Instances[index].Kind.Type));

    /// <summary>Returns the request for the reports of the first paths of a case.</summary>
    public static CaseRequest CreateRequest(CaseRequest request, int paths) => request with
    {
        Paths = Math.Min(paths, request.Paths),
        Block = new BlockRequest([]) { ReportsCredit = true },
    };

    /// <summary>Returns the reports in the result of such a request. A result with an error has none.</summary>
    public static IEnumerable<CreditReport> Read(Campaign campaign, CellResult result)
    {
        var owners = campaign.NamedCases.SelectMany((_, index) => FindOwners(campaign).Select(owner => (owner, index)));
        return owners.Zip(
            result.PathValues.Chunk(FreeCredit.Facts), (at, columns) => new CreditReport(at.owner, at.index, columns));
    }
}
