using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The terms and the totals of a Morpho Blue market, with interest up to the imported block.</summary>
/// <remarks>Source: Morpho.sol (_accrueInterest), SharesMathLib.sol and MathLib.sol.</remarks>
internal sealed class MorphoMarket
{
    /// <summary>The decimals of a wad, which is Morpho's format for fractions.</summary>
    public const int WadDecimals = 18;

    private const long Wad = 1_000_000_000_000_000_000;
    private const long VirtualShares = 1_000_000;
    private const double SecondsPerYear = 365 * 86_400;

    /// <summary>The target utilisation of AdaptiveCurveIrm, at which its rate has a kink.</summary>
    private const int KinkPercent = 90;

    private const string RateSignature =
        "borrowRateView((address,address,address,address,uint256),(uint128,uint128,uint128,uint128,uint128,uint128))";

    private MorphoMarket(CallResult terms, CallResult totals)
    {
        LoanToken = terms.GetAddress(0);
        CollateralToken = terms.GetAddress(1);
        Oracle = terms.GetAddress(2);
        RateModel = terms.GetAddress(3);
        Lltv = terms.GetInteger(4, 0, Wad - 1);
        SupplyShares = totals.GetUnsigned(1, 128);
        BorrowAssets = totals.GetUnsigned(2, 128);
        BorrowShares = totals.GetUnsigned(3, 128);
        Cash = BigInteger.Max(totals.GetUnsigned(0, 128) - BorrowAssets, 0);
        Fee = totals.GetInteger(5, 0, Wad);
    }

    public Address LoanToken { get; }

    public Address CollateralToken { get; }

    public Address Oracle { get; }

    /// <summary>The interest rate model, or zero if the market charges no interest.</summary>
    public Address RateModel { get; }

    /// <summary>The liquidation loan-to-value ratio, as a wad.</summary>
    public BigInteger Lltv { get; }

    /// <summary>The protocol's share of the interest, as a wad.</summary>
    public BigInteger Fee { get; }

    public BigInteger SupplyShares { get; }

    public BigInteger BorrowShares { get; }

    /// <summary>The debt of all accounts in base units.</summary>
    public BigInteger BorrowAssets { get; private set; }

    /// <summary>The base units of the loan token that are not lent.</summary>
    public BigInteger Cash { get; }

    /// <summary>Reads a market. Returns null if the contract is not Morpho Blue.</summary>
    /// <exception cref="ImportException">The market does not exist, or cannot have borrowers.</exception>
    public static async Task<MorphoMarket?> FindAsync(ChainReader chain, Address morpho, BigInteger id)
    {
        var results = await chain.CallAsync(
            [new(morpho, "idToMarketParams(bytes32)", id), new(morpho, "market(bytes32)", id)]);
        if (!results.All(result => result.Succeeded))
        {
            return null;
        }

        var market = new MorphoMarket(results[0], results[1]);
        var lastUpdate = results[1].GetInteger(4, 0, chain.Block.Timestamp);
        if (lastUpdate == 0 || market.CollateralToken.IsZero)
        {
            throw new ImportException(ImportFailure.InvalidInput, lastUpdate == 0
                ? $"Morpho has no market with this id on {chain.Block}; check --market"
                : "this market is idle: it has no collateral, and therefore no borrowers; choose another --market");
        }

        if (!market.RateModel.IsZero)
        {
            var totals = Enumerable.Range(0, 6).Select(word => results[1].GetUnsigned(word, 128));
            var rate = (await chain.CallAsync([market.CreateRateCall([.. totals])]))[0].GetUnsigned(0, 128);
            market.BorrowAssets += market.BorrowAssets * Compound(rate * (chain.Block.Timestamp - lastUpdate)) / Wad;
        }

        return market;
    }

    /// <summary>Converts borrow shares to base units of the loan token, rounding up as the contract does.</summary>
    public BigInteger ToDebt(BigInteger shares)
    {
        var allShares = BorrowShares + VirtualShares;
        return (shares * (BorrowAssets + 1) + allShares - 1) / allShares;
    }

    /// <summary>Converts supply shares to base units of the loan token. It omits the fee's pending shares.</summary>
    public BigInteger ToDeposit(BigInteger shares) =>
        shares * (Cash + BorrowAssets + 1) / (SupplyShares + VirtualShares);

    /// <summary>Returns the curve through the rates at three utilisations. It omits the model's adaptation.</summary>
    public async Task<RateCurveParameters> SampleRatesAsync(ChainReader chain)
    {
        var rates = new double[3];
        if (!RateModel.IsZero)
        {
            var calls = new[] { 0, KinkPercent, 100 }.Select(percent => Wad / 100 * percent)
                .Select(borrowed => CreateRateCall([Wad, Wad, borrowed, borrowed, chain.Block.Timestamp, Fee]));
            rates = Array.ConvertAll(await chain.CallAsync(calls),
                result => Erc20Token.ToDouble(result.GetUnsigned(0, 128), WadDecimals) * SecondsPerYear);
        }

        return new RateCurveParameters(KinkPercent / 100.0, rates[0], rates[1] - rates[0], rates[2] - rates[1]);
    }

    /// <summary>Returns the first three terms of exp(x) - 1, for a wad.</summary>
    private static BigInteger Compound(BigInteger first)
    {
        var second = first * first / (2 * Wad);
        return first + second + second * first / (3 * Wad);
    }

    private ContractCall CreateRateCall(BigInteger[] totals) =>
        new(RateModel, RateSignature, [LoanToken, CollateralToken, Oracle, RateModel, Lltv, .. totals]);
}
