using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Margin;

/// <summary>The accounts of a perpetual futures exchange at one time.</summary>
/// <param name="Markets">The markets that the positions refer to.</param>
/// <param name="Accounts">Every account. Exact figures use them all, and simulations sum them into rows.</param>
public sealed record MarginBook(IReadOnlyList<MarginMarket> Markets, IReadOnlyList<MarginAccount> Accounts)
    : IInputData
{
    /// <summary>A book with one account, the market MARKET and the factor FACTOR, for reference pages.</summary>
    public static MarginBook Placeholder { get; } = new(
        [new MarginMarket("MARKET", MarkPrice: 1, "FACTOR") { Tiers = [new(0, 0.05, 0.025), new(1e8, 0.1, 0.05)] }],
        [new MarginAccount("1", Equity: 1e5, [new MarginPosition(0, Size: 1e6, EntryPrice: 1)])])
    {
        Pricing = new FactorPricing(["FACTOR"], AttackAsset: null),
        NamedKeys = ["assets.MARKET.openInterestCap"],
    };

    /// <summary>The factors that have their own oracle and venue, or null if the exchange has one of each.</summary>
    public FactorPricing? Pricing { get; init; }

    /// <summary>The keys of markets that a campaign sets or varies, such as "assets.BTC.initialMargin".</summary>
    public IReadOnlyList<string> NamedKeys { get; init; } = [];

    /// <summary>The largest number of rows into which a simulation merges the accounts.</summary>
    public int MaxRows { get; init; } = int.MaxValue;

    /// <summary>The row of each account, from 0. Accounts beyond the end of this list each have their own.</summary>
    public IReadOnlyList<int> RowOfAccount { get; init; } = [];

    /// <summary>The share of the accounts' token collateral that <see cref="Evaluate"/> counts as equity.</summary>
    public double CollateralWeight { get; init; } = 1;

    /// <summary>True if any account has posted tokens as margin.</summary>
    public bool HasTokenCollateral => Accounts.Any(account => account.TokenCollateral > 0);

    /// <summary>True if the markets state their own margins.</summary>
    public bool HasTiers => Markets[0].Tiers.Count > 0;

    /// <summary>Returns the index of a market, or -1 if the book has none of that name.</summary>
    public int IndexOfMarket(string name) =>
        Enumerable.Range(0, Markets.Count).FirstOrDefault(index => Markets[index].Name == name, -1);

    /// <summary>Returns the unsigned value of a position at its mark price, in dollars.</summary>
    public double GetValue(MarginPosition position) => Math.Abs(position.Size) * Markets[position.Market].MarkPrice;

    /// <summary>Returns the values of the long and of the short positions in each market, in dollars.</summary>
    public OpenInterest[] GetOpenInterests()
    {
        var interests = new OpenInterest[Markets.Count];
        foreach (var position in Accounts.SelectMany(account => account.Positions))
        {
            interests[position.Market] = interests[position.Market].Add(position.IsLong, GetValue(position));
        }

        return interests;
    }

    /// <summary>Returns true if a campaign sets or varies a term of a market.</summary>
    public bool IsNamed(MarginMarket market) =>
        NamedKeys.Any(key => key.StartsWith($"assets.{market.Name}.", StringComparison.Ordinal));

    /// <summary>Returns the indices of the markets that have positions, or may get some by a named term.</summary>
    public IEnumerable<int> FindActiveMarkets()
    {
        var interests = GetOpenInterests();
        return Enumerable.Range(0, Markets.Count).Where(index => interests[index].Total > 0 || IsNamed(Markets[index]));
    }

    /// <summary>Returns the markets as assets that follow price factors. They have no terms of a lender.</summary>
    public BookAsset[] ListAssets() =>
        [.. Markets.Select(market => new BookAsset(market.Name, market.MarkPrice, 0, 0, market.Factor))];

    /// <summary>Returns the accounts of each row, in the order of the rows' first accounts.</summary>
    public IEnumerable<IEnumerable<MarginAccount>> ListRows() => Accounts.Index().GroupBy(
        account => account.Index < RowOfAccount.Count ? RowOfAccount[account.Index] : account.Index,
        account => account.Item);

    /// <summary>Values an account.</summary>
    /// <param name="account">An account whose positions refer to the markets of this book.</param>
    /// <param name="moves">The relative move of each market's price, such as -0.3, or null for the mark prices.</param>
    public MarginState Evaluate(MarginAccount account, IReadOnlyList<double>? moves = null)
    {
        ArgumentNullException.ThrowIfNull(account);
        var equity = account.Equity - (1 - CollateralWeight) * account.TokenCollateral;
        var total = 0.0;
        var maintenance = 0.0;
        for (var index = 0; index < account.Positions.Count; index++)
        {
            var position = account.Positions[index];
            var market = Markets[position.Market];
            var move = moves?[position.Market] ?? 0;
            var value = GetValue(position) * (1 + move);
            equity += position.Size * market.MarkPrice * move;
            total += value;
            maintenance += market.GetMaintenanceMargin(value);
        }

        return new MarginState(equity, total, maintenance);
    }

    /// <summary>Returns the accounts of this book that are only liquidatable under the terms of another.</summary>
    /// <param name="proposed">A book with the same markets.</param>
    /// <param name="moves">The moves of the mark prices that come with its terms, or null.</param>
    public IEnumerable<MarginAccount> FindNewlyLiquidatable(MarginBook proposed, IReadOnlyList<double>? moves = null)
    {
        var healthy = Accounts.Where(account => !Evaluate(account).IsLiquidatable);
        return healthy.Where(account => proposed.Evaluate(account, moves).IsLiquidatable);
    }
}
