using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The current and the proposed configuration of a run, with the books that differ between them.</summary>
public sealed class ProposedChange
{
    private readonly ExposureCache _cache;

    /// <summary>Compares the campaign's current configuration with its proposal.</summary>
    public ProposedChange(Campaign campaign, EvaluatedCell current, EvaluatedCell proposal)
    {
        _cache = ExposureCache.Of(campaign);
        Current = current;
        Proposal = proposal;
        Axes = [.. campaign.Sweep.Axes.Where((_, axis) => current.Settings[axis] != proposal.Settings[axis])];
    }

    public EvaluatedCell Current { get; }

    public EvaluatedCell Proposal { get; }

    /// <summary>The settings that the proposal changes.</summary>
    public IReadOnlyList<Axis> Axes { get; }

    /// <summary>The number of changed settings, in which each member of a group counts.</summary>
    public int SettingCount => Axes.Sum(axis => axis.Members.Count());

    public IReadOnlyList<(InstanceSpec Lender, BookComparison Comparison)> Books => _cache.ChangedBooks;

    public IReadOnlyList<ChangedAsset> Assets => field ??= [.. Books.SelectMany(b => ChangedAsset.List(b.Comparison))];

    /// <summary>The loans that new deposits could take instead of the simulated ones, largest first.</summary>
    public IReadOnlyList<DollarLoan> RiskierLoans => field ??= [.. DollarLoan.List(Assets)];

    /// <summary>True if only the rates of a book's assets change, whose effects outlast a simulation.</summary>
    public bool ChangesOnlyRates => Axes.Count > 0 && SettingCount == Books.SelectMany(book => book.Comparison.Changes)
        .Count(change => change.Setting is { IsRate: true } or { Term: BookTerm.ReserveFactor });

    /// <summary>Returns false for a price factor if the proposal changes only the terms of other collateral.</summary>
    public bool Concerns(string factor) => SettingCount > Books.Sum(book => book.Comparison.Changes.Count)
        || Assets.Any(asset => asset is { ChangesBorrowing: true, IsListing: false })
        || Assets.Any(asset => asset.Current.Asset.Factor.Equals(factor, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns false for an oracle that prices only factors which the proposal does not concern.</summary>
    public bool ConcernsOracle(string oracle)
    {
        var system = _cache.GetSystem(Proposal.Index);
        var priced =
            from book in Books
            from slot in system.ListSlots(book.Lender)
            where system.ListUsed(book.Lender, slot).SelectMany(system.FindOracles).Any(used => used.Name == oracle)
            select slot;
        return Books.Count == 0 || priced.Any(slot => slot.Split('.', 2) is not [_, var factor] || Concerns(factor));
    }

    /// <summary>Returns the new mode of which an axis is a term or a member, or null.</summary>
    public BookMode? FindNewMode(Axis axis) => Books.Where(book => !axis.IsGroup && book.Lender.Name == axis.Owner)
        .SelectMany(book => book.Comparison.NewModes)
        .FirstOrDefault(mode => axis.Field.StartsWith($"modes.{mode.Name}.", StringComparison.Ordinal));

    /// <summary>Returns the simulated debt or other exposure of an instance.</summary>
    public static double GetDebt(ScenarioPlan plan, EvaluatedCell cell, int lender) =>
        DeclaredExposure.GetLargest(plan.Campaign, cell.Settings, [lender]);
}
