using System.Globalization;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Converts Aave's accounts to a book, and compares the book with the pool's own valuation.</summary>
internal sealed class AaveBook
{
    /// <summary>Before version 3.5, the pool rounds an account's mean threshold down to whole basis points.</summary>
    private const double ThresholdRounding = 1e-4;

    private const double RelativeTolerance = 1e-9;

    /// <summary>The size in dollars below which the pool's rounding dominates the difference in health.</summary>
    private const double MinReportedValue = 100;

    /// <summary>An amount that is dust even at the price of bitcoin (assumed).</summary>
    private const double DustTokens = 0.001;

    private const int HealthDecimals = 18;

    private readonly AaveAccount[] _accounts;
    private readonly Dictionary<int, AaveCategory> _categories;
    private readonly AaveModes _modes;
    private readonly double _dollarsPerUnit;

    /// <param name="reserves">All reserves.</param>
    /// <param name="accounts">The borrowers.</param>
    /// <param name="categories">All e-mode categories.</param>
    /// <param name="toDollars">Converts an amount in the oracle's base units to dollars.</param>
    public AaveBook(
        AaveReserve[] reserves, AaveAccount[] accounts, AaveCategory[] categories, Func<double, double> toDollars)
    {
        _accounts = Array.FindAll(
            accounts, account => account.Balances.Any(balance => balance.ScaledDebt + balance.StableDebt > 0));
        _categories = categories.ToDictionary(category => category.Id);
        _dollarsPerUnit = toDollars(1);
        Held = [.. _accounts.SelectMany(account => account.Balances).Select(balance => balance.Reserve)
            .Distinct().OrderBy(reserve => reserve.Id)];
        Reserves = [.. reserves.Where(reserve => reserve.HasPrice).Union(Held).OrderBy(reserve => reserve.Id)];
        _modes = new AaveModes(Reserves, categories);
        var assets = Array.ConvertAll(Reserves, reserve => reserve.ToAsset(toDollars((double)reserve.GetPrice())));
        Book = new PositionBook(assets, Array.ConvertAll(_accounts, ToBookAccount)) { Modes = _modes.All };
    }

    /// <summary>The reserves that a borrower holds.</summary>
    public AaveReserve[] Held { get; }

    /// <summary>The reserves that have a price or a holder, in the order of the book's assets.</summary>
    public AaveReserve[] Reserves { get; }

    public PositionBook Book { get; }

    /// <summary>Returns true if more than dust is owed in a reserve without a price, or secured by it.</summary>
    public bool NeedsMissingPrice(AaveReserve reserve)
    {
        var asset = Array.IndexOf(Reserves, reserve);
        var prices = Book.GetPrices();
        var secured = Book.Accounts.Where(row => row.Holdings.Any(h => h.Asset == asset && h.Supplied > DustTokens))
            .Select(row => Book.Evaluate(row, prices)).Where(value => value.IsLiquidatable);
        return !reserve.HasPrice && (reserve.Debt > DustTokens || secured.Sum(value => value.Debt) >= MinReportedValue);
    }

    /// <summary>Checks each account's collateral, debt and health factor, and describes the result.</summary>
    /// <param name="roundsThreshold">Whether the pool rounds the mean threshold.</param>
    /// <exception cref="ImportException">A difference exceeds what the pool's rounding can cause.</exception>
    public string Verify(bool roundsThreshold)
    {
        var prices = Reserves.Zip(Book.Assets, (reserve, asset) => reserve.HasPrice ? asset.Price : 0).ToArray();
        var largest = 0.0;
        foreach (var (account, row) in _accounts.Zip(Book.Accounts))
        {
            // The pool cannot value an account if one of its oracles reverts.
            if (!account.Totals.Succeeded && account.Balances.Any(balance => !balance.Reserve.HasPrice))
            {
                continue;
            }

            var value = Book.Evaluate(row, prices);
            var collateral = (double)account.Totals.GetUnsigned(0) * _dollarsPerUnit;
            var debt = (double)account.Totals.GetUnsigned(1) * _dollarsPerUnit;
            var health = Erc20Token.ToDouble(account.Totals.GetUnsigned(5), HealthDecimals);

            // The pool rounds each balance to a unit of its token, and each value to a unit of the oracle.
            var rounding = 2 * row.Holdings.Sum(
                holding => Reserves[holding.Asset].Token.ToTokens(1) * prices[holding.Asset] + _dollarsPerUnit);
            var limitTolerance = rounding + value.Collateral * (roundsThreshold ? ThresholdRounding : 0);
            var agrees = IsClose(debt, value.Debt, rounding)
                && IsClose(Math.Clamp(collateral, value.Pledged, value.Collateral), collateral, rounding)
                && (debt == 0 || IsClose(health * debt, value.LiquidationLimit, limitTolerance + debt * 1e-18));
            if (!agrees)
            {
                throw Disagreement(account, value, debt, health);
            }

            if (Math.Min(value.Debt, value.LiquidationLimit) >= MinReportedValue)
            {
                largest = Math.Max(largest, Math.Abs(value.HealthFactor / health - 1));
            }
        }

        return "Every account's collateral, debt and health factor agree with getUserAccountData up to rounding. "
            + $"Above {MinReportedValue} USD, health factors differ by at most "
            + $"{largest.ToString("0.0e0", CultureInfo.InvariantCulture)} (relative).";
    }

    private static bool IsClose(double first, double second, double tolerance) =>
        Math.Abs(first - second) <= tolerance + RelativeTolerance * second;

    private ImportException Disagreement(AaveAccount account, AccountValue value, double debt, double health)
    {
        var cause = _categories.GetValueOrDefault(account.Category) is { PriceSource.IsZero: false }
            ? $"E-mode category {account.Category} has a price source of its own, which a book cannot represent"
            : "The pool may be a version or a fork with other rules, or the node's data is wrong";
        return new ImportException(ImportFailure.InvalidData, string.Create(CultureInfo.InvariantCulture,
            $"account {account.Address} has a health factor of {value.HealthFactor:G7} and debt of "
            + $"{ValueText.Dollars(value.Debt)} by its balances, but the pool reports {health:G7} and "
            + $"{ValueText.Dollars(debt)}, or other collateral. {cause}. Nothing was written"));
    }

    private BookAccount ToBookAccount(AaveAccount account)
    {
        var category = _categories.GetValueOrDefault(account.Category);
        var mode = _modes.Find(account, category);
        var holdings = account.Balances.Select(balance => ToHolding(balance, category, mode))
            .OrderBy(holding => holding.Asset);
        return new BookAccount(account.Address.ToString(), [.. holdings]) { Mode = mode?.Name };
    }

    private Holding ToHolding(AaveBalance balance, AaveCategory? category, BookMode? mode)
    {
        var reserve = balance.Reserve;
        var supplied = reserve.ToTokens(balance.ScaledCollateral, reserve.SupplyIndex);
        var borrowed = reserve.ToTokens(balance.ScaledDebt, reserve.DebtIndex)
            + reserve.Token.ToTokens(balance.StableDebt);
        var asset = Array.IndexOf(Reserves, reserve);
        if (supplied > 0 && mode?.Collateral.Contains(asset) == true)
        {
            return new Holding(asset, supplied, borrowed, mode.Threshold, mode.Bonus);
        }

        var terms = supplied > 0 && category?.Covers(reserve) == true ? category : null;
        return new Holding(asset, supplied, borrowed, terms?.Threshold, terms?.Bonus);
    }
}
