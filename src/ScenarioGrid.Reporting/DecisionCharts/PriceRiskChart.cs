using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Drawing;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The debt of a book that is liquidatable, and that exceeds its collateral, after a price move.</summary>
internal static class PriceRiskChart
{
    private const int MaxPercent = 60;

    /// <summary>Returns the chart for the price that matters to a changed asset, or null if none does.</summary>
    public static Picture? Create(ChangedAsset asset)
    {
        var credit = asset.Compare(ReserveFigure.OpenCredit);
        var addsLoans = asset.ChangesCredit && credit.Differs && credit.Current + credit.Proposed < Quantity.None;
        PositionBook GetBook(BookReserves reserves) => addsLoans ? AddOpenCredit(reserves, asset.Index) : reserves.Book;

        PositionBook[] books = [GetBook(asset.Comparison.Current), GetBook(asset.Comparison.Proposed)];
        var basis = addsLoans ? $"Today's accounts plus the open credit of {asset.Name}." : "Today's accounts.";
        var factor = asset.Current.Asset.Factor;
        var sign = asset.ChangesCollateral ? -1 : 1;
        var alone = new Move(asset.Name, sign, other => other.Name == asset.Name);
        var together = new Move($"{factor} assets", sign, other => other.Factor == factor);
        var hasPeers = books[0].Assets.Count(together.Applies) > 1;

        // The asset that defines a factor, such as WETH, moves its peers. Any other can fail alone.
        Move[] moves = (factor == BookAsset.DollarFactor) switch
        {
            true => asset.ChangesCollateral ? [alone] : [],
            false => hasPeers && asset.Name.TrimStart('W') == factor ? [together, alone] : [alone],
        };
        return moves.Append(Move.Crash).Select(move => Draw(books, move, basis)).FirstOrDefault(p => p is not null);
    }

    /// <summary>Returns the chart for a fall of all volatile assets, or null if that puts no debt at risk.</summary>
    public static Picture? Create(PositionBook book) => Draw([book], Move.Crash, "Today's accounts.");

    private static PositionBook AddOpenCredit(BookReserves reserves, int asset)
    {
        var book = reserves.Book;
        BookAccount Open(OpenLoan loan)
        {
            // The margin keeps a loan whose LTV equals its threshold healthy despite rounding.
            var tokens = (1 + 1e-9) * loan.Value / loan.Mode.LoanToValue / book.Assets[asset].Price;
            var debt = new Holding(book.IndexOfAsset(loan.Asset.Name), 0, loan.Value / loan.Asset.Price, null, null);
            return new BookAccount("", [new Holding(asset, tokens, 0, loan.Mode.Threshold, loan.Mode.Bonus), debt]);
        }

        var added = OpenLoan.Find(reserves, reserves.All[asset]).Select(Open);
        return book with { Accounts = [.. book.Accounts, .. added] };
    }

    private static Picture? Draw(PositionBook[] books, Move move, string basis)
    {
        var risks = Array.ConvertAll(books, book => Compute(book, move));
        if (Array.TrueForAll(risks, risk => risk.Liquidatable.Max() <= risk.Liquidatable[0]))
        {
            return null;
        }

        var direction = move.Sign < 0 ? "fall" : "rise";
        var picture = new Picture($"Debt at risk after a {direction} of {move.Name}");
        picture.AddNote($"{basis} Other prices stay the same, and no loan is repaid or liquidated.");
        Curve Trace(string name, Paint paint, double[] debts)
        {
            picture.Describe($"{name}: {Figures.FormatDollars(debts[MaxPercent / 2])} after {MaxPercent / 2} %.");
            return new Curve(name, paint, [.. debts.Select((debt, percent) => ((double)percent / MaxPercent, debt))]);
        }

        IEnumerable<Curve> Compare(string name, double[] current, double[] proposed, Paint before, Paint after)
        {
            var differs = !current.SequenceEqual(proposed);
            if (differs && current.Max() > 0)
            {
                yield return Trace($"{name}, current", before, current);
            }

            yield return Trace(differs ? $"{name}, proposed" : name, after, proposed);
        }

        Curve[] curves =
        [
            .. Compare("Liquidatable", risks[0].Liquidatable, risks[^1].Liquidatable, Paint.LightAccent, Paint.Accent),
            .. Compare("Above collateral", risks[0].Shortfall, risks[^1].Shortfall, Paint.Faint, Paint.Bad),
        ];
        var chart = new LineChart(picture, Usd.Info, curves);
        chart.AddPercentTicks(first: 0, MaxPercent, step: 10);
        chart.AddAxisTitle($"{Prose.Capitalise(direction)} in the oracle price");
        return picture;
    }

    /// <summary>Returns the debts at each whole percentage. An account's values are linear in the move.</summary>
    private static (double[] Liquidatable, double[] Shortfall) Compute(PositionBook book, Move move)
    {
        var prices = book.GetPrices();
        double[] moving = [.. book.Assets.Select(asset => move.Applies(asset) ? asset.Price : 0)];
        var liquidatable = new double[MaxPercent + 1];
        var shortfall = new double[MaxPercent + 1];
        foreach (var account in book.Accounts)
        {
            var all = book.Evaluate(account, prices);
            var part = book.Evaluate(account, moving);
            for (var percent = 0; percent <= MaxPercent; percent++)
            {
                var change = move.Sign * percent / 100.0;
                var debt = all.Debt + change * part.Debt;
                liquidatable[percent] += all.LiquidationLimit + change * part.LiquidationLimit < debt ? debt : 0;
                shortfall[percent] += Math.Max(debt - all.Pledged - change * part.Pledged, 0);
            }
        }

        return (liquidatable, shortfall);
    }

    private sealed record Move(string Name, int Sign, Func<BookAsset, bool> Applies)
    {
        public static Move Crash { get; } = new("all volatile assets", -1, a => a.Factor != BookAsset.DollarFactor);
    }
}
