using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The effect of the failure of a pegged collateral on a book, if no account is liquidated.</summary>
/// <param name="Factor">The price factor of the token.</param>
/// <param name="Limit">The tolerated bad debt in dollars, or null if there is no limit.</param>
/// <param name="BreachingDiscount">The fall from the book's price at which debt above collateral exceeds the limit. It
/// is 0 if the book already exceeds the limit, and null if no fall does.</param>
/// <param name="LossIfWorthless">The book's debt above collateral at a price of 0, in dollars.</param>
public sealed record PegFailure(string Factor, double? Limit, double? BreachingDiscount, double LossIfWorthless)
{
    private const int BisectionSteps = 40;

    /// <summary>The key that sorts the smallest breaching discount first, and then the largest loss.</summary>
    internal (double Discount, double Gain) Rank => (BreachingDiscount ?? double.PositiveInfinity, -LossIfWorthless);

    /// <summary>Returns the factors, other than the dollar, of the assets that borrowers have pledged.</summary>
    internal static IEnumerable<string> FindCollateralFactors(PositionBook book)
    {
        var holdings = book.Accounts.Where(account => account.Holdings.Any(holding => holding.Borrowed > 0))
            .SelectMany(account => account.Holdings);
        var pledges = holdings
            .Where(holding => holding.Supplied > 0 && book.Assets[holding.Asset].IsPledged(holding.Threshold));
        return pledges.Select(holding => book.Assets[holding.Asset].Factor).Except([BookAsset.DollarFactor]);
    }

    /// <summary>Computes the figures for one factor. Debts in the token lose their value too.</summary>
    /// <param name="book">The book.</param>
    /// <param name="factor">The factor.</param>
    /// <param name="dependants">The factors that are pegged to it, and therefore fall with it.</param>
    /// <param name="limit">The tolerated bad debt in dollars, or null.</param>
    internal static PegFailure Compute(PositionBook book, string factor, IEnumerable<string> dependants, double? limit)
    {
        HashSet<string> falling = [factor, .. dependants];
        var prices = book.GetPrices();
        double[] failedPrices = [.. book.Assets.Select(asset => falling.Contains(asset.Factor) ? 0 : asset.Price)];
        double GetDeficit(BookAccount account, double[] atPrices)
        {
            var value = book.Evaluate(account, atPrices);
            return value.Debt - value.Pledged;
        }

        // An account's debt minus its collateral is linear in the discount.
        var deficits = book.Accounts
            .Select(account => (Before: GetDeficit(account, prices), After: GetDeficit(account, failedPrices)))
            .Where(deficit => deficit.Before > 0 || deficit.After > 0).ToList();
        double GetLoss(double discount) =>
            deficits.Sum(deficit => Math.Max((1 - discount) * deficit.Before + discount * deficit.After, 0));

        return new PegFailure(factor, limit, limit is null ? null : FindBreach(GetLoss, limit.Value), GetLoss(1));
    }

    /// <summary>Finds the discount by bisection. The loss is convex, so it rises through the limit only once.</summary>
    private static double? FindBreach(Func<double, double> getLoss, double limit)
    {
        if (getLoss(0) > limit)
        {
            return 0;
        }

        if (getLoss(1) <= limit)
        {
            return null;
        }

        var breaching = 1.0;
        var step = 1.0;
        for (var count = 0; count < BisectionSteps; count++)
        {
            step /= 2;
            if (getLoss(breaching - step) > limit)
            {
                breaching -= step;
            }
        }

        return breaching;
    }
}
