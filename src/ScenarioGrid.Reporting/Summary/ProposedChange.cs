using System.Runtime.CompilerServices;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The current and the proposed configuration of a run, with the books that differ between them.</summary>
internal sealed class ProposedChange
{
    /// <summary>Every format and chart of a run needs the comparison, which reads all accounts.</summary>
    private static readonly ConditionalWeakTable<ReportData, ProposedChange> Known = [];

    private ProposedChange(ReportData data, EvaluatedCell current, EvaluatedCell proposal)
    {
        Current = current;
        Proposal = proposal;
        Axes = [.. ReportData.GetDifferences(current, proposal).Select(axis => data.Axes[axis])];

        var instances = data.Campaign.Instances;
        var hasBook = instances.Any(spec => spec.Kind.Data.OfType<PositionBook>().Any());
        var books = hasBook ? BookComparison.Find(data.Plan, current.Settings, proposal.Settings) : [];
        Books = [.. books.Select(book => (instances.First(spec => spec.Name == book.Lender), book.Comparison))];
        Assets = [.. Books.SelectMany(book => ChangedAsset.List(book.Comparison))];
    }

    public EvaluatedCell Current { get; }

    public EvaluatedCell Proposal { get; }

    /// <summary>The settings that the proposal changes.</summary>
    public IReadOnlyList<Axis> Axes { get; }

    /// <summary>The number of changed settings, in which each member of a group counts.</summary>
    public int SettingCount => Axes.Sum(axis => axis.Members.Count());

    public IReadOnlyList<(InstanceSpec Lender, BookComparison Comparison)> Books { get; }

    public IReadOnlyList<ChangedAsset> Assets { get; }

    /// <summary>True if only the rates of a book's assets change, whose effects outlast a simulation.</summary>
    public bool ChangesOnlyRates => Axes.Count > 0 && SettingCount == Books.SelectMany(book => book.Comparison.Changes)
        .Count(change => change.Setting is { IsRate: true } or { Term: BookTerm.ReserveFactor });

    /// <summary>Returns false for a price factor if the proposal changes only the terms of other collateral.</summary>
    public bool Concerns(string factor) => SettingCount > Books.Sum(book => book.Comparison.Changes.Count)
        || Assets.Any(asset => asset is { ChangesBorrowing: true, IsListing: false })
        || Assets.Any(asset => asset.Current.Asset.Factor.Equals(factor, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns false for an oracle that prices only factors which the proposal does not concern.</summary>
    public bool ConcernsOracle(string oracle) => Books.Count == 0 || Books.SelectMany(book => book.Lender.Slots)
        .Any(s => s.Value.Contains(oracle) && (s.Key.Split('.', 2) is not [_, var factor] || Concerns(factor)));

    /// <summary>Returns the new mode of which an axis is a term or a member, or null.</summary>
    public BookMode? FindNewMode(Axis axis) => Books.Where(book => !axis.IsGroup && book.Lender.Name == axis.Owner)
        .SelectMany(book => book.Comparison.NewModes)
        .FirstOrDefault(mode => axis.Field.StartsWith($"modes.{mode.Name}.", StringComparison.Ordinal));

    /// <summary>Returns the change, or null unless both configurations have reliable results.</summary>
    public static ProposedChange? Find(ReportData data) =>
        data.Current is { } current && ProposalSummary.Find(data) is { } cell && cell.Index != current.Index
            ? Known.GetValue(data, data => new ProposedChange(data, current, cell))
            : null;

    /// <summary>Returns the simulated debt or other exposure of an instance.</summary>
    public static double GetDebt(ScenarioPlan plan, EvaluatedCell cell, int lender) =>
        new CaseExposure(plan, cell.Settings).GetLargest([lender]);
}
