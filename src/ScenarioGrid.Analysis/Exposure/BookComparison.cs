using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The exact figures of a lender's full book under the current and the proposed terms.</summary>
public sealed class BookComparison
{
    /// <summary>Compares two books with the same assets, modes and accounts.</summary>
    public BookComparison(PositionBook current, PositionBook proposed)
    {
        Current = BookReserves.Get(current);
        Proposed = BookReserves.Get(proposed);
        var prices = current.Assets.Select(asset => new BookSetting(BookTerm.Price, asset.Name));
        var settings = BookSetting.List(current).Concat(prices);
        var all = settings.Select(s => new BookChange(s, s.GetValue(current), s.GetValue(proposed)));
        Changes = [.. all.Where(change => !Axis.IsSame(change.Current, change.Proposed))];
        Assets = [.. Changes.SelectMany(change => GetAssets(change.Setting)).Distinct()];
        Figures = [.. from asset in Assets from figure in ReserveFigure.All select Compare(figure, asset)];
        ForcedLiquidations = ForcedLiquidations.Compute(current, proposed);
    }

    /// <summary>The reserves under the current terms.</summary>
    public BookReserves Current { get; }

    /// <summary>The reserves under the proposed terms.</summary>
    public BookReserves Proposed { get; }

    /// <summary>The settings that differ.</summary>
    public IReadOnlyList<BookChange> Changes { get; }

    /// <summary>The assets and modes that both books have in addition to those of their files.</summary>
    public IReadOnlyList<BookAddition> Additions { get; init; } = [];

    /// <summary>The modes that get their first members. The terms and members of each are one change.</summary>
    public IEnumerable<BookMode> NewModes => Current.Modes.Zip(Proposed.Modes)
        .Where(mode => !mode.First.HasMembers && mode.Second.HasMembers).Select(mode => mode.Second);

    /// <summary>The indices of the assets whose terms change, including the collateral of a changed mode.</summary>
    public IReadOnlyList<int> Assets { get; }

    /// <summary>Every figure of each of <see cref="Assets"/>.</summary>
    public IReadOnlyList<ComparedFigure> Figures { get; }

    /// <summary>The accounts that the proposal makes liquidatable at once.</summary>
    public ForcedLiquidations ForcedLiquidations { get; }

    /// <summary>The largest increase of an asset's open credit, in USD. It may be negative.</summary>
    public double AddedCredit => Figures.Where(row => row.Figure == ReserveFigure.OpenCredit && row.Differs)
        .Max(row => row.Proposed - row.Current) ?? 0;

    /// <summary>Compares the books of a campaign's lenders in two configurations.</summary>
    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="current">The settings of the current configuration.</param>
    /// <param name="proposed">The settings of the other one.</param>
    /// <returns>A comparison for each lender whose terms differ, with its name, the most affected first.</returns>
    public static IEnumerable<(string Lender, BookComparison Comparison)> Find(
        ScenarioPlan plan, double[] current, double[] proposed) => CompareAll(plan, current, proposed)
        .OrderByDescending(book => (book.Comparison.ForcedLiquidations.Debt, book.Comparison.AddedCredit));

    /// <summary>Compares one figure of any asset of the book.</summary>
    public ComparedFigure Compare(ReserveFigure figure, int asset) => new(
        figure, Proposed.Book.Assets[asset], figure.Compute(Current, Current.All[asset]),
        figure.Compute(Proposed, Proposed.All[asset]));

    /// <summary>Returns the assets whose highest LTV against a collateral changes, by descending debt.</summary>
    /// <remarks>Open credit shows only the best terms, so it misses a change to the others.</remarks>
    public IEnumerable<Reserve> FindChangedLtvs(int collateral) => Current.All
        .Where(debt => debt.Index != collateral && Current.IsLent(debt.Index) && Proposed.IsLent(debt.Index))
        .Where(debt => Current.GetMaxLtv(collateral, debt.Index) != Proposed.GetMaxLtv(collateral, debt.Index))
        .OrderByDescending(debt => debt.Borrowed * debt.Asset.Price);

    private IEnumerable<int> GetAssets(BookSetting setting)
    {
        int[] named = setting.Asset is null ? [] : [Current.Book.IndexOfAsset(setting.Asset)];
        return setting.Mode is null || setting.Term == BookTerm.Collateral
            ? named
            : Proposed.Modes.First(mode => mode.Name == setting.Mode).Collateral.Concat(named);
    }

    private static IEnumerable<(string Lender, BookComparison Comparison)> CompareAll(
        ScenarioPlan plan, double[] current, double[] proposed)
    {
        foreach (var (index, lender) in plan.Campaign.Instances.Index())
        {
            PositionBook? GetBook(double[] settings) => lender.Kind.GetBook(plan.GetParameterValues(index, settings));
            if (GetBook(current) is { } book
                && new BookComparison(book, GetBook(proposed)!) is { Changes.Count: > 0 } comparison)
            {
                yield return (lender.Name, comparison);
            }
        }
    }
}
