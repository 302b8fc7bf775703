using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The exposures of a campaign, which its findings and all its reports share.</summary>
/// <remarks>Each reads all accounts or prices all attacks, so it is computed once and only if it is needed.</remarks>
public sealed class ExposureCache
{
    private static readonly ConditionalWeakTable<Campaign, ExposureCache> Known = [];

    private readonly ConcurrentDictionary<long, ConfigurationExposure> _byCell = [];
    private readonly ConcurrentDictionary<long, IReadOnlyList<PeggedCollateral>> _pegsByCell = [];
    private readonly Campaign _campaign;

    private ExposureCache(Campaign campaign) => _campaign = campaign;

    /// <summary>The plan from which the parameters of a configuration are read.</summary>
    public ScenarioPlan Plan => field ??= new ScenarioPlan(_campaign);

    /// <summary>The books that differ between the current configuration and the proposal.</summary>
    internal IReadOnlyList<(InstanceSpec Lender, BookComparison Comparison)> ChangedBooks => field ??= CompareBooks();

    /// <summary>Returns the cache of a campaign.</summary>
    public static ExposureCache Of(Campaign campaign) => Known.GetValue(campaign, key => new ExposureCache(key));

    /// <summary>Returns the attack routes and exact figures of a configuration in the base case.</summary>
    /// <remarks>The figures of books are left out, because reports show them in tables of their own.</remarks>
    public ConfigurationExposure Get(long cell) => _byCell.GetOrAdd(
        cell, _ => ConfigurationExposure.Compute(new ExactAnalysis(Plan, Plan.Cells.Settings(cell)), HasNoBook));

    /// <summary>Returns the system of a configuration in the base case.</summary>
    public WiredSystem GetSystem(long cell) => new(Plan, Plan.Cells.Settings(cell));

    /// <summary>Returns the pegged collateral of all lenders in a configuration.</summary>
    public IReadOnlyList<PeggedCollateral> GetPegs(long cell) =>
        _pegsByCell.GetOrAdd(cell, _ => PeggedCollateral.Find(GetSystem(cell)));

    private static bool HasNoBook(ComponentKind kind) => !kind.Data.OfType<PositionBook>().Any();

    private List<(InstanceSpec Lender, BookComparison Comparison)> CompareBooks()
    {
        var instances = _campaign.Instances;
        if (_campaign is not { Current: { } current, Proposal: { } proposal } || instances.All(i => HasNoBook(i.Kind)))
        {
            return [];
        }

        var books = BookComparison.Find(Plan, Plan.Cells.Settings(current), Plan.Cells.Settings(proposal));
        return [.. books.Select(book => (instances.First(spec => spec.Name == book.Lender), book.Comparison))];
    }
}
