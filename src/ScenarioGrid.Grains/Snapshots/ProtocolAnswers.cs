using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The exposure of a protocol.</summary>
internal static class ProtocolAnswers
{
    public const string InitialBadDebt = "initialBadDebt";
    public const string DustBorrowers = "dustBorrowers";

    /// <summary>The dollars below which a loan or a loss is negligible (assumed).</summary>
    public const double Dust = 100;

    private const int MaxPriceFactors = 16;

    /// <summary>Computes the answers, without a version.</summary>
    public static InstanceAnswers Compute(InstanceSpec instance)
    {
        var book = instance.Kind.Data.OfType<PositionBook>().FirstOrDefault()?.Unmerge();
        if (book is null || !book.Accounts.Any(IsBorrower))
        {
            const string Note = "The snapshot has no book of borrowers, so the figures are its tables and parameters.";
            return new InstanceAnswers(0, [.. Figures.FromTables(instance), .. ListParameters(instance)], [Note]);
        }

        var isFull = !book.Accounts.Any(account => account.Count > 1 && IsBorrower(account));
        var exposure = new BookExposure(book, largestAccounts: 0);
        var health = exposure.Health.Select(
            band => new DebtByHealth(band.From, double.IsFinite(band.To) ? band.To : null, band.Accounts, band.Debt));
        var moves = exposure.PriceMoves.Take(1 + MaxPriceFactors).SelectMany(ListMoves);
        InstanceFigure[] losses = Figures.FindValue(instance, InitialBadDebt) is { } loss and > 0
            ? [Figures.Dollars(InitialBadDebt, "bad debt that is already realised", loss)]
            : [];
        InstanceFigure[] figures =
        [
            .. losses, .. ListRisks(exposure, isFull), .. Figures.FromTables(instance), .. CountDust(book),
            .. ListPrices(book),
        ];
        return new InstanceAnswers(0, figures, [.. ListNotes(instance, isFull)])
        {
            Exposure = new ProtocolExposure(isFull, [.. health], [.. moves]),
        };
    }

    private static bool IsBorrower(BookAccount account) => account.Holdings.Any(holding => holding.Borrowed > 0);

    private static IEnumerable<InstanceFigure> CountDust(PositionBook book)
    {
        var prices = book.GetPrices();
        var count = book.Accounts.Where(row => IsBorrower(row) && book.Evaluate(row, prices).Debt < Dust * row.Count)
            .Sum(row => (double)row.Count);
        var label = $"accounts with a debt below {QuantityFormat.Text(Dust, Usd.Info)}";
        return count > 0 ? [Figures.Create(DustBorrowers, label, count, Count.Info)] : [];
    }

    /// <summary>Lists the prices of the assets that accounts hold, with the largest holding first.</summary>
    private static IEnumerable<InstanceFigure> ListPrices(PositionBook book) => AssetExposure.Compute(book)
        .Select(ToPrice).Where(price => price.HeldValue > 0).OrderByDescending(price => price.HeldValue);

    private static InstanceFigure ToPrice(AssetExposure total) =>
        Figures.Dollars($"price.{total.Asset.Name}", $"the price of {total.Asset.Name}", total.Asset.Price) with
        {
            Factor = total.Asset.Factor,
            HeldValue = total.Supplied + total.Borrowed,
        };

    private static IEnumerable<DebtAfterMove> ListMoves(RiskCurve curve) => curve.Changes.Zip(curve.Risks,
        (move, risk) => new DebtAfterMove(curve.Name, move, risk.LiquidatableDebt, risk.DebtAboveCollateral));

    private static IEnumerable<InstanceFigure> ListRisks(BookExposure exposure, bool isFull)
    {
        var suffix = isFull ? "" : " (in merged rows)";
        foreach (var percent in new[] { 105, 110, 125 })
        {
            var bound = percent / 100.0;
            var debt = exposure.Health.Where(band => band.To <= bound).Sum(band => band.Debt);
            var label = $"debt with health below {QuantityFormat.Number(bound)}{suffix}";
            yield return Figures.Dollars($"debtBelowHealth{percent}", label, debt);
        }

        foreach (var percent in new[] { 10, 30, 50 })
        {
            var risk = exposure.PriceMoves[0].At(-percent / 100.0);
            var fall = $"after volatile assets fall {QuantityFormat.Text(percent / 100.0, Fraction.Info)}{suffix}";
            yield return Figures.Dollars(
                $"liquidatableAfterFall{percent}", $"debt liquidatable {fall}", risk.LiquidatableDebt);
            yield return Figures.Dollars(
                $"aboveCollateralAfterFall{percent}", $"debt above collateral {fall}", risk.DebtAboveCollateral);
        }

        var afterRise = exposure.PriceMoves[0].At(30 / 100.0);
        var rise = $"after volatile assets rise {QuantityFormat.Text(0.3, Fraction.Info)}{suffix}";
        yield return Figures.Dollars(
            "liquidatableAfterRise30", $"debt liquidatable {rise}", afterRise.LiquidatableDebt);
        yield return Figures.Dollars(
            "aboveCollateralAfterRise30", $"debt above collateral {rise}", afterRise.DebtAboveCollateral);
    }

    private static IEnumerable<string> ListNotes(InstanceSpec instance, bool isFull)
    {
        yield return "The figures use the prices and thresholds of the book. They assume that no borrower acts, and "
            + "that there is no interest, liquidation or slippage.";
        if (!isFull)
        {
            yield return "The full book is not available, so the health factors and price moves come from merged rows.";
        }

        var changed = instance.WrittenParameters.Where(name =>
            name == "liquidationThreshold" || name.StartsWith("assets.", StringComparison.Ordinal)).ToList();
        if (changed.Count > 0)
        {
            yield return $"The figures do not include the effect of {string.Join(", ", changed)}.";
        }
    }

    private static IEnumerable<InstanceFigure> ListParameters(InstanceSpec instance)
    {
        var written = instance.Kind.Parameters.Zip(instance.Values)
            .Where(item => item.First.Unit is not null && double.IsFinite(item.Second))
            .Where(item => instance.WrittenParameters.Contains(item.First.Name));
        return written.Select(item => Figures.Create(item.First.Name, item.First.Name, item.Second, item.First.Unit));
    }
}
