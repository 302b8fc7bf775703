using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Margin;

/// <summary>The positions with which a <see cref="PerpetualMargin"/> starts, from a file or generated.</summary>
internal sealed class OpeningBook
{
    public OpeningBook(PerpetualMargin.Parameters p)
    {
        var book = p.Positions;
        Longs = book is null ? Generate(p) : Load(book, isLong: true, p);
        Shorts = book is null ? Longs : Load(book, isLong: false, p);
        LongInterest = book?.GetOpenInterest(isLong: true) ?? p.OpenInterest;
        ShortInterest = book?.GetOpenInterest(isLong: false) ?? p.OpenInterest;
        var maintenanceRate = p.InitialMargin * p.MaintenanceFraction;
        foreach (var row in Longs.Concat(Shorts))
        {
            Margin += Math.Max(row.Equity, 0);
            Liquidatable += row.Equity < maintenanceRate * row.Value ? row.Value : 0;
        }
    }

    /// <summary>The long positions, by descending leverage.</summary>
    public Row[] Longs { get; }

    /// <summary>The short positions, by descending leverage.</summary>
    public Row[] Shorts { get; }

    /// <summary>The value of all long positions.</summary>
    public double LongInterest { get; }

    /// <summary>The value of all short positions.</summary>
    public double ShortInterest { get; }

    /// <summary>The value of the positions on both sides.</summary>
    public double Notional => LongInterest + ShortInterest;

    /// <summary>The equity of all solvent positions.</summary>
    public double Margin { get; }

    /// <summary>The value of the positions that are below their maintenance margin.</summary>
    public double Liquidatable { get; }

    /// <summary>Returns a row. The long positions come first.</summary>
    public Row this[int row] => row < Longs.Length ? Longs[row] : Shorts[row - Longs.Length];

    private static Row[] Generate(PerpetualMargin.Parameters p)
    {
        var rows = new Row[(int)p.Cohorts];
        var minMargin = p.TradersAdapt || p.BookInitialMargin.IsNone ? p.InitialMargin : p.BookInitialMargin;
        var marginMultiple = p.MarginMode == PerpetualMargin.MarginMode.Cross ? 1 + p.FreeCollateralShare : 1;
        var value = p.OpenInterest / rows.Length;
        for (var row = 0; row < rows.Length; row++)
        {
            var z = Gaussian.Inverse((rows.Length - row - 0.5) / rows.Length);
            var targetLeverage = p.Leverage * LaneMath.Exp(p.LeverageSpread * z);
            var marginRate = Math.Clamp(1 / targetLeverage, minMargin, 1);
            rows[row] = new Row(value, value * marginRate * marginMultiple, EntryRatio: 1);
        }

        return rows;
    }

    private static Row[] Load(PerpetualBook book, bool isLong, PerpetualMargin.Parameters p)
    {
        var price = book.MarkPrice;
        var rows =
            from position in book.Positions
            where position.Size > 0 == isLong
            orderby position.GetMarginRatio(price)
            select new Row(position.GetValue(price), position.GetEquity(price), position.EntryPrice / price);
        return p.TradersAdapt
            ? [.. rows.Select(row => row with { Equity = Math.Max(row.Equity, p.InitialMargin * row.Value) })]
            : [.. rows];
    }

    /// <summary>A cohort of positions at the initial mark price.</summary>
    /// <param name="Value">The unsigned value in dollars.</param>
    /// <param name="Equity">The collateral plus the unrealised profit in dollars.</param>
    /// <param name="EntryRatio">The entry price divided by the mark price.</param>
    public readonly record struct Row(double Value, double Equity, double EntryRatio);
}
