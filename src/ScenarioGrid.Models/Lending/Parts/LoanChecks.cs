using System.Globalization;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The constraints, warnings and data-dependent defaults that lenders with one pair of assets share.</summary>
internal static class LoanChecks
{
    /// <summary>Relative rise of a threshold up to which it counts as the book's threshold, rounded.</summary>
    private const double ThresholdTolerance = 1e-3;

    /// <summary>Returns the errors in the parameters of loans under the given rules.</summary>
    public static IEnumerable<(string Parameter, string Message)> Check(this Loans.Parameters loans, LoanRules rules)
    {
        var borrowers = loans.Borrowers;
        var lowest = borrowers.MinInitialHealthFactor / borrowers.GetSyntheticThreshold(rules);
        var book = borrowers.Positions is { } positions
            ? CheckBook(positions, rules)
            : CheckAbove("ratioHigh", borrowers.RatioHigh, lowest, "the ratio of the weakest cohort");
        var target = CheckAbove(
            "targetHealth", borrowers.TargetHealth, borrowers.TopUpHealthFactor, "topUpHealthFactor");
        var releverage = CheckAbove(
            "releverageHealthFactor", borrowers.ReleverageHealthFactor, borrowers.TargetHealth, "targetHealth");
        return book.Concat(target).Concat(releverage);
    }

    /// <summary>Returns the warnings about the parameters of loans under the given rules.</summary>
    /// <param name="loans">The parameters.</param>
    /// <param name="rules">The protocol's rules.</param>
    /// <param name="threshold">Name of the protocol's parameter that sets the liquidation threshold.</param>
    public static IEnumerable<(string Parameter, string Message)> GetWarnings(
        this Loans.Parameters loans, LoanRules rules, string threshold)
    {
        var borrowers = loans.Borrowers;
        var bookThreshold = loans.Pair?.Collateral.Threshold ?? rules.BookThreshold;
        if (RaisesThreshold(borrowers, rules.Threshold, bookThreshold))
        {
            yield return (threshold, DescribeRaisedThreshold(threshold));
        }

        if (borrowers.SaleShare < 1 && borrowers.Policy is not (BorrowerPolicy.Sell or BorrowerPolicy.Passive))
        {
            yield return ("saleShare", "saleShare has no effect unless policy is sell");
        }

        var assets = borrowers.Positions?.Assets ?? [];
        if (!rules.HasProtocolFee && assets.Any(asset => asset.ProtocolFee > 0))
        {
            yield return ("protocolFee", "the column protocolFee in the file of assets has no effect, because this "
                + "protocol keeps no share of a liquidation bonus; remove it");
        }

        if (rules.MintsBorrowedToken && assets.Any(asset => asset is { Cash: not null, Supplied: null }))
        {
            yield return ("initialUtilisation", "the column cash in the file of assets has no effect, because this "
                + "protocol mints its coin and does not lend collateral; remove it");
        }

        if (rules.MintsBorrowedToken && loans.Pair?.Collateral is { LoanToValue: { } limit } collateral
            && Math.Abs(limit / collateral.Threshold - 1) > ThresholdTolerance)
        {
            yield return ("debt", $"the loan-to-value limit of {collateral.Name} in the file of assets has no "
                + "effect, because this protocol lends up to its liquidation threshold; remove it");
        }
    }

    /// <summary>Returns true if a threshold gives the borrowers of a fixed book more room than they had.</summary>
    public static bool RaisesThreshold(Borrowers.Parameters borrowers, double threshold, double bookThreshold) =>
        !borrowers.BorrowersAdapt && threshold > bookThreshold * (1 + ThresholdTolerance);

    /// <summary>Returns the warning for a parameter that gives the borrowers of a fixed book more room.</summary>
    public static string DescribeRaisedThreshold(string parameter) =>
        $"{parameter} allows more debt than when the positions were opened, but new borrowing up to that limit is not "
        + "simulated, so the change looks safer than it is in the long run; set 'borrowersAdapt: true' to keep each "
        + "account's health factor";

    /// <summary>
    /// Replaces the defaults that describe a market of another size: the caps and the utilisation come from the book,
    /// and no fund covers losses unless the campaign states one.
    /// </summary>
    public static void SetDefaults(this PairBook book, ParameterChanges changes, LoanRules rules)
    {
        // Smaller deposits show that the file lists only some of the depositors.
        var deposits = book.TotalDebt + book.Debt.Cash * book.Debt.Price ?? book.Deposits;
        var isComplete = !rules.MintsBorrowedToken && deposits >= book.TotalDebt;
        SetPoolDefaults(changes, isComplete ? book.TotalDebt / deposits : null);
        if (book.Collateral.SupplyCap is { } supplyCap)
        {
            changes.SetDefault("supplyCap", supplyCap * book.Collateral.Price);
        }

        if (book.Debt.BorrowCap is { } borrowCap)
        {
            changes.SetDefault("borrowCap", borrowCap * book.Debt.Price);
        }
    }

    /// <summary>Sets the utilisation if the book shows it.</summary>
    public static void SetPoolDefaults(ParameterChanges changes, double? utilisation)
    {
        if (utilisation is { } known)
        {
            changes.ExtendRange("initialUtilisation", known);
            changes.SetDefault("initialUtilisation", known);
        }
    }

    /// <summary>Excludes the parameter that gives the threshold or ratio of a synthetic book.</summary>
    public static void ExcludeBookThreshold(ParameterChanges changes, string parameter) =>
        changes.Exclude(parameter, "the file of assets gives the threshold under which the positions were opened");

    private static IEnumerable<(string Parameter, string Message)> CheckBook(PositionBook positions, LoanRules rules)
    {
        if (positions.Pricing is not null)
        {
            yield break;
        }

        if (PairBook.Find(positions) is not { } book)
        {
            var alternative = rules.MintsBorrowedToken
                ? ""
                : ". For several assets, replace oracle and router with 'oracles: {FACTOR: NAME, ...}' and "
                    + "'routers: {FACTOR: NAME, ...}'";
            yield return ("positions", "this lender needs a book with one collateral and one debt asset, but "
                + PairBook.FindObstacle(positions) + alternative);
        }
        else if (rules.MintsBorrowedToken && Math.Abs(book.Debt.Price - 1) > StartingPrices.OracleTolerance)
        {
            yield return ("positions", string.Create(CultureInfo.InvariantCulture,
                $"this lender values the coin that it mints at 1 USD, but {book.Debt.Name} has the price "
                + $"{book.Debt.Price:G9} USD; set it to 1 in the file of assets"));
        }
    }

    private static IEnumerable<(string Parameter, string Message)> CheckAbove(
        string name, double value, double bound, string boundName) => value > bound
        ? []
        : [(name, $"{name} is {value:0.####}; it must be above {boundName}, which is {bound:0.####}")];
}
