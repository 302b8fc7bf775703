using ScenarioGrid.Engine.Reserves;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A measure that is computed from a lender's full book, and is therefore the same on every path.</summary>
/// <param name="Label">The name for readers.</param>
/// <param name="Unit">The unit.</param>
/// <param name="Definition">One sentence that defines the figure.</param>
/// <param name="Compute">Returns the value for a book under a configuration's terms, or null if it is unknown.</param>
public sealed record ExactFigure(string Label, UnitInfo Unit, string Definition, Func<PositionBook, double?> Compute)
{
    private const string LiquidatableAtOnce = "liquidatableAtOnce";

    /// <summary>The value of a figure that nothing bounds. It breaches every upper limit.</summary>
    private const double Unbounded = 1e30;

    /// <summary>Returns the names of the figures of a book, such as "openCredit.WETH".</summary>
    internal static IEnumerable<string> ListNames(PositionBook book) => ReserveFigure.All
        .SelectMany(figure => book.Assets.Select(asset => $"{figure.Name}.{asset.Name}")).Append(LiquidatableAtOnce);

    /// <summary>Returns the figure with one of the names of <see cref="ListNames"/>.</summary>
    internal static ExactFigure Create(PositionBook book, string name)
    {
        if (name.Split('.', 2) is not [var figureName, var asset])
        {
            return new ExactFigure(
                "debt liquidatable at once", Usd.Info,
                "The debt that is liquidatable under the configuration's terms, but not under those of the files.",
                changed => ForcedLiquidations.Compute(book.Unmerge(), changed).Debt);
        }

        var figure = ReserveFigure.All.First(candidate => candidate.Name == figureName);
        var index = book.IndexOfAsset(asset);
        return new ExactFigure($"{figure.Label} ({asset})", figure.GetUnit(book.Assets[index]), figure.Definition,
            changed => figure.Compute(BookReserves.Get(changed), BookReserves.Get(changed).All[index]));
    }

    /// <summary>Returns the finite value that results store for a lender's parameter values.</summary>
    internal double Evaluate(ComponentKind kind, double[] values) =>
        Math.Min(Compute(kind.GetBook(values)!) ?? Unbounded, Unbounded);
}
