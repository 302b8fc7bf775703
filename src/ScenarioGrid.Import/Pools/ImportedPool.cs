using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Starters.Systems;

namespace ScenarioGrid.Import.Pools;

/// <summary>One of the two tokens of a pool.</summary>
/// <param name="Token">The token.</param>
/// <param name="Balance">The pool's balance according to the token, in base units.</param>
internal sealed record PoolToken(Erc20Token Token, BigInteger Balance);

/// <summary>The state of a Uniswap pool, which has passed its checks.</summary>
internal abstract class ImportedPool(Address address, PoolToken first, PoolToken second)
{
    private const double MinValue = 1e3;
    private const double MaxValue = 1e11;
    private const double MinPrice = 1e-9;
    private const double MaxPrice = 1e9;

    /// <summary>The share of a reserve that rounding may leave uncovered by the pool's balance.</summary>
    private const double BalanceTolerance = 1e-6;

    public Address Address => address;

    public Erc20Token Token0 => first.Token;

    public Erc20Token Token1 => second.Token;

    /// <summary>Whether the venue has the slot <c>quoteMarket</c>.</summary>
    public abstract bool AcceptsQuoteMarket { get; }

    /// <summary>The price of one token0 in token1, both in whole tokens.</summary>
    protected abstract double Price0 { get; }

    public Erc20Token GetOther(Erc20Token token) => token == Token0 ? Token1 : Token0;

    /// <summary>Returns the price of one of the tokens in the other, both in whole tokens.</summary>
    public double GetPrice(Erc20Token token) => token == Token0 ? Price0 : 1 / Price0;

    /// <summary>Returns the whole tokens that traders can still buy after the other token's price has fallen.</summary>
    /// <param name="token">The token that is bought.</param>
    /// <param name="fall">The fall as a fraction, which is 0 for the present reserve.</param>
    public abstract double GetReserve(Erc20Token token, double fall = 0);

    /// <summary>Returns the value of both reserves in one of the tokens.</summary>
    public double GetValue(Erc20Token unit) => GetReserve(unit) + GetReserve(GetOther(unit)) / GetPrice(unit);

    /// <summary>Adds the venue without its slots, and its table, facts, checks and warnings.</summary>
    /// <param name="result">The import.</param>
    /// <param name="name">The name of the instance.</param>
    /// <param name="baseToken">The token that the venue's market prices: Token0 or Token1.</param>
    /// <param name="quotePrice">The dollar price of the other token.</param>
    /// <returns>The dollar price of the base token in the pool.</returns>
    /// <exception cref="ImportException">The price or the value is outside the range of the models.</exception>
    public double AddTo(ImportResult result, string name, Erc20Token baseToken, double quotePrice)
    {
        var quoteToken = GetOther(baseToken);
        var price = GetPrice(baseToken) * quotePrice;
        var value = GetValue(quoteToken) * quotePrice;
        if (price is < MinPrice or > MaxPrice || value is < MinValue or > MaxValue)
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"with {quoteToken.Symbol} at {ValueText.Dollars(quotePrice)}, the pool {address} is worth "
                + $"{ValueText.Dollars(value)} and {baseToken.Symbol} costs {ValueText.Dollars(price)}, but the models "
                + "need a value of 1000 to 100B USD and a price of 1e-9 to 1e9 USD; check the pool and that price");
        }

        AddVenue(result, name, baseToken, quotePrice);
        var contract = new Erc20Token(address, SystemMember.PoolKey, Decimals: 0);
        result.SetTokens([baseToken, quoteToken, contract], baseToken.Symbol, quoteToken.Symbol);
        AddToken(result, $"{name}.token0", first);
        AddToken(result, $"{name}.token1", second);
        return price;
    }

    /// <summary>Adds the instance, and the table, facts and checks that depend on the version.</summary>
    protected abstract void AddVenue(ImportResult result, string name, Erc20Token baseToken, double quotePrice);

    private void AddToken(ImportResult result, string name, PoolToken held)
    {
        var token = held.Token;
        var description = $"{token.Symbol} at {token.Address} with {token.Decimals} decimals";
        result.Facts.Read(name, description, "symbol(), decimals()")
            .Read($"{name}Balance", token.FormatTokens(held.Balance), $"balanceOf({address})");
        var reserve = GetReserve(token);
        if (token.ToTokens(held.Balance + 1) >= reserve * (1 - BalanceTolerance))
        {
            result.AddCheck($"The pool's balance covers its reserve of {ValueText.Number(reserve)} {token.Symbol}.");
            return;
        }

        result.Warn($"The pool {address} accounts for {ValueText.Number(reserve)} {token.Symbol}, but holds only "
            + $"{ValueText.Number(token.ToTokens(held.Balance))}. Its real depth is lower than the imported one. "
            + "A token that rebases or charges a fee on transfers can cause this.");
    }
}
