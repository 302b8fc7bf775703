using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The caps, the open credit and the rates of a book's assets, as far as its files give them.</summary>
public static class ReserveTables
{
    private static readonly ReserveFigure[] CapFigures =
        [ReserveFigure.SupplyCapUsage, ReserveFigure.BorrowCapUsage, ReserveFigure.Lendable, ReserveFigure.OpenCredit];

    private static readonly ReserveFigure[] RateFigures =
        [ReserveFigure.Utilisation, ReserveFigure.BorrowRate, ReserveFigure.SupplyRate, ReserveFigure.Revenue];

    /// <summary>Returns the tables that have rows, with the largest reserve first.</summary>
    public static IReadOnlyList<TextTable> Create(PositionBook book)
    {
        var reserves = BookReserves.Get(book);
        var bySize = reserves.All.OrderByDescending(reserve => reserve.Supplied * reserve.Asset.Price).ToList();
        var capped = bySize.FindAll(row => (row.Asset.SupplyCap ?? row.Asset.BorrowCap ?? row.Asset.Supplied) >= 0);
        var lent = bySize.FindAll(row => row is { Asset.Rates: not null, Utilisation: not null });
        TextTable[] tables =
        [
            Tabulate("Caps, and what new deposits can borrow (open credit)", reserves, capped, CapFigures),
            Tabulate("Rates at today's utilisation", reserves, lent, RateFigures),
        ];
        return Array.FindAll(tables, table => table.Rows.Count > 0);
    }

    private static TextTable Tabulate(string caption, BookReserves book, List<Reserve> rows, ReserveFigure[] figures)
    {
        var known = Array.FindAll(figures, figure => rows.Exists(row => figure.Compute(book, row) is not null));
        string Format(ReserveFigure figure, Reserve row) => figure.Compute(book, row) switch
        {
            null => "",
            Quantity.None => "unbounded",
            { } value => Figures.Format(value, figure.GetUnit(row.Asset)),
        };
        string[] FormatRow(Reserve row) => [row.Asset.Name, .. known.Select(figure => Format(figure, row))];
        return new TextTable(caption, ["asset", .. known.Select(figure => figure.Label)], rows.Select(FormatRow));
    }
}
