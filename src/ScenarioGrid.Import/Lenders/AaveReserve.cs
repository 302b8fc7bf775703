using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>One reserve of an Aave v3 pool.</summary>
/// <remarks>Source: DataTypes.sol (ReserveDataLegacy, ReserveConfigurationMap), which all versions share.</remarks>
internal sealed class AaveReserve
{
    /// <summary>The most reserves that a user's bitmap can represent.</summary>
    public const int MaxCount = 128;

    /// <summary>The decimals of a ray, which is Aave's format for indexes and rates.</summary>
    public const int RayDecimals = 27;

    public const double BasisPoints = 10_000;

    /// <summary>The units per dollar of a debt ceiling. The pool counts each borrowed token as one dollar.</summary>
    private const double CeilingUnits = 100;

    private const int DeficitCall = 4;
    private const int GraceCall = 6;

    private readonly BigInteger _configuration;
    private readonly BigInteger _storedDebtIndex;
    private readonly BigInteger _scaledTreasuryShare;
    private readonly CallResult _price;
    private BigInteger? _scaledSupply;

    private AaveReserve(Erc20Token token, CallResult[] results, bool hasCeilings)
    {
        var data = results[0];
        Token = token;
        _configuration = data.GetUnsigned(0);
        Id = (int)data.GetInteger(7, 0, MaxCount - 1);
        SupplyToken = data.GetAddress(8);
        StableDebtToken = data.GetAddress(9);
        DebtToken = data.GetAddress(10);
        RateStrategy = data.GetAddress(11);
        _storedDebtIndex = data.GetUnsigned(3, 128);
        _scaledTreasuryShare = data.GetUnsigned(12, 128);
        DebtCeiling = hasCeilings ? GetBits(212, 40) / CeilingUnits : 0;
        IsolatedDebt = (double)data.GetUnsigned(14, 128) / CeilingUnits;

        // The indexes in the reserve's data are those of its last transaction. These include interest since then.
        SupplyIndex = results[1].GetUnsigned(0, 128);
        DebtIndex = results[2].GetUnsigned(0, 128);
        _price = results[3];
        Deficit = results[DeficitCall].Succeeded ? results[DeficitCall].GetUnsigned(0, 128) : null;
        PriceSource = results[5].Succeeded ? results[5].GetAddress() : null;
        GraceEnd = results[GraceCall].Succeeded ? (long)results[GraceCall].GetUnsigned(0, 40) : 0;
        BorrowRate = Erc20Token.ToDouble(data.GetUnsigned(4, 128), RayDecimals);
        if (LoanToValue > Threshold || Threshold > 1 || Bonus > 1 || ProtocolFee > 1 || ReserveFactor > 1)
        {
            throw data.Invalid("risk parameters that Aave does not allow");
        }
    }

    public Erc20Token Token { get; }

    /// <summary>The position of the reserve in bitmaps. It differs from its place in the list if one was dropped.
    /// </summary>
    public int Id { get; }

    public Address SupplyToken { get; }

    public Address DebtToken { get; }

    public Address StableDebtToken { get; }

    public Address RateStrategy { get; }

    public Address? PriceSource { get; }

    /// <summary>The price source's description of itself, which is empty if it has none.</summary>
    public string PriceDescription { get; private set; } = "";

    /// <summary>The description of the feed that a stablecoin's adapter reads. It is empty for other sources.</summary>
    public string FeedDescription { get; private set; } = "";

    /// <summary>The time until which liquidations are blocked after a pause, in seconds since 1970.</summary>
    public long GraceEnd { get; }

    /// <summary>The variable borrow rate, as a fraction per year.</summary>
    public double BorrowRate { get; }

    /// <summary>The debt of all accounts in whole tokens.</summary>
    public double Debt => ToTokens(ScaledDebt, DebtIndex) + Token.ToTokens(StableDebt);

    /// <summary>The whole tokens that count towards the supply cap, with the treasury's share of interest.</summary>
    /// <remarks>It is null if the aToken does not report its supply.</remarks>
    public double? Supplied => _scaledSupply is { } supply
        ? ToTokens(supply + _scaledTreasuryShare, SupplyIndex)
            + ReserveFactor * ToTokens(ScaledDebt, DebtIndex - _storedDebtIndex)
        : null;

    /// <summary>The curve of the variable borrow rate, or null if the strategy is of an unknown kind.</summary>
    public RateCurveParameters? Rates { get; private set; }

    /// <summary>The dollars that count towards <see cref="DebtCeiling"/>.</summary>
    public double IsolatedDebt { get; }

    /// <summary>The dollars that may be borrowed against the asset, or 0 if it is not isolated.</summary>
    public double DebtCeiling { get; }

    public bool IsIsolated => DebtCeiling > 0;

    /// <summary>False if the oracle reverts or answers 0, as it may for a retired asset.</summary>
    public bool HasPrice => _price.Succeeded && !_price.GetUnsigned().IsZero;

    public BigInteger SupplyIndex { get; }

    public BigInteger DebtIndex { get; }

    /// <summary>Bad debt that was written off, in base units, or null before version 3.3.</summary>
    public BigInteger? Deficit { get; }

    /// <summary>The sum of the scaled variable debts of all accounts.</summary>
    public BigInteger ScaledDebt { get; private set; }

    /// <summary>The debt at stable rates in base units. Version 3.2 removed such debt.</summary>
    public BigInteger StableDebt { get; private set; }

    /// <summary>The base units that the reserve can pay out.</summary>
    public BigInteger Cash { get; private set; }

    public double LoanToValue => GetBits(0, 16) / BasisPoints;

    public double Threshold => GetBits(16, 16) / BasisPoints;

    public double Bonus => ToBonus(GetBits(32, 16));

    public bool IsPaused => GetBits(60, 1) == 1;

    public bool IsActive => GetBits(56, 1) == 1;

    public bool IsFrozen => GetBits(57, 1) == 1;

    public bool IsBorrowable => GetBits(58, 1) == 1;

    public bool IsBorrowableInIsolation => GetBits(61, 1) == 1;

    public double ReserveFactor => GetBits(64, 16) / BasisPoints;

    public double ProtocolFee => GetBits(152, 16) / BasisPoints;

    /// <summary>The e-mode category before version 3.2, in which an asset could have only one.</summary>
    public int LegacyCategory => (int)GetBits(168, 8);

    /// <summary>Converts Aave's representation of a bonus, in which 10500 means 5 %.</summary>
    public static double ToBonus(long basisPoints) => Math.Max(basisPoints - BasisPoints, 0) / BasisPoints;

    /// <summary>Reads the reserves of the given assets.</summary>
    /// <remarks>A pool without isolation mode ignores the bits of a debt ceiling, which may still be set.</remarks>
    public static async Task<AaveReserve[]> ReadAsync(
        ChainReader chain, Address pool, Address oracle, Address[] assets, bool hasCeilings)
    {
        var tokens = await Erc20Token.ReadAsync(chain, assets);
        var results = await chain.CallForEachAsync(assets, asset =>
        [
            new(pool, "getReserveData(address)", asset),
            new(pool, "getReserveNormalizedIncome(address)", asset),
            new(pool, "getReserveNormalizedVariableDebt(address)", asset),
            new(oracle, "getAssetPrice(address)", asset),
            new(pool, "getReserveDeficit(address)", asset),
            new(oracle, "getSourceOfAsset(address)", asset),
            new(pool, "getLiquidationGracePeriod(address)", asset),
        ]);

        CallResult.RequireAllOrNone(results.Select(result => result[DeficitCall]), "reserves");
        CallResult.RequireAllOrNone(results.Select(result => result[GraceCall]), "reserves");
        var reserves = tokens.Zip(results, (token, result) => new AaveReserve(token, result, hasCeilings)).ToArray();
        if (reserves.DistinctBy(reserve => reserve.Id).Count() < reserves.Length)
        {
            throw results[0][0].Invalid("a reserve id that occurs twice");
        }

        var totals = await chain.CallForEachAsync(reserves, reserve =>
        [
            new(reserve.DebtToken, "scaledTotalSupply()"),
            new(reserve.StableDebtToken, "totalSupply()"),
            new(pool, "getVirtualUnderlyingBalance(address)", reserve.Token.Address),
            new(reserve.Token.Address, "balanceOf(address)", reserve.SupplyToken),
            new(reserve.SupplyToken, "scaledTotalSupply()"),
            OracleDescription.CreateCall(reserve.PriceSource ?? default),
            new(reserve.PriceSource ?? default, "ASSET_TO_USD_AGGREGATOR()"),
            .. reserve.GetRateCalls(),
        ]);
        foreach (var (reserve, total) in reserves.Zip(totals))
        {
            reserve.ScaledDebt = total[0].GetUnsigned(0, 128);
            var mayHaveStableDebt = reserve is { StableDebtToken.IsZero: false, Deficit: null };
            reserve.StableDebt = total[1].Succeeded || mayHaveStableDebt ? total[1].GetUnsigned(0, 128) : 0;
            reserve.Cash = total[total[2].Succeeded ? 2 : 3].GetUnsigned(0, 128);
            reserve._scaledSupply = total[4].Succeeded ? total[4].GetUnsigned(0, 128) : null;
            reserve.PriceDescription = OracleDescription.Decode(total[5]);
            reserve.Rates = DecodeRates(total[7..11]) ?? DecodeRates(total[11..]);
        }

        await ReadFeedDescriptionsAsync(chain, reserves, totals.Select(total => total[6]));
        return reserves;
    }

    /// <summary>Returns the oracle's price in its base units per whole token.</summary>
    /// <remarks>A book needs positive prices, so a token without one costs a single unit.</remarks>
    public BigInteger GetPrice() => HasPrice ? _price.GetUnsigned(0, 128) : 1;

    /// <summary>Converts a scaled balance to whole tokens, including interest.</summary>
    public double ToTokens(BigInteger scaled, BigInteger index) =>
        Erc20Token.ToDouble(scaled * index, Token.Decimals + RayDecimals);

    /// <summary>Returns the reserve as an asset of a book, without a price factor.</summary>
    public BookAsset ToAsset(double price)
    {
        // In a book, a bonus without a threshold means that a deposit can be seized, which Aave does not allow.
        var asset = new BookAsset(Token.Symbol, price, Threshold, Threshold > 0 ? Bonus : 0, Factor: "");
        return asset with
        {
            // An isolated asset backs loans only in its modes.
            LoanToValue = IsIsolated ? 0 : LoanToValue,
            BorrowCap = GetCap(80, price),
            SupplyCap = GetCap(116, price),
            Cash = Token.ToTokens(Cash),
            ProtocolFee = ProtocolFee,
            Supplied = Supplied,
            Borrowed = Debt,
            IsFrozen = IsFrozen || IsPaused || !IsActive,
            IsBorrowable = IsBorrowable,
            Rates = Rates?.ToCurve(),
            ReserveFactor = ReserveFactor,
            Oracle = OracleDescription.Classify(Token.Stem, PriceDescription),
        };
    }

    private static async Task ReadFeedDescriptionsAsync(
        ChainReader chain, AaveReserve[] reserves, IEnumerable<CallResult> answers)
    {
        var adapters = reserves.Zip(answers, (reserve, answer) => (Reserve: reserve, Feed: FindFeed(answer)))
            .Where(adapter => !adapter.Feed.IsZero).ToList();
        var texts = await chain.CallAsync(adapters.Select(adapter => OracleDescription.CreateCall(adapter.Feed)));
        foreach (var (adapter, text) in adapters.Zip(texts))
        {
            adapter.Reserve.FeedDescription = OracleDescription.Decode(text);
        }
    }

    /// <summary>Returns the address in an answer, or zero. Another contract may answer anything to that call.</summary>
    private static Address FindFeed(CallResult answer)
    {
        try
        {
            return answer.Succeeded ? answer.GetAddress() : default;
        }
        catch (ImportException)
        {
            return default;
        }
    }

    private static RateCurveParameters? DecodeRates(CallResult[] results)
    {
        double Get(int index) => Erc20Token.ToDouble(results[index].GetUnsigned(), RayDecimals);
        return results.All(result => result.Succeeded) ? new RateCurveParameters(Get(0), Get(1), Get(2), Get(3)) : null;
    }

    /// <summary>Returns four calls for the shared strategy of version 3.1, and four for earlier strategies.</summary>
    private IEnumerable<ContractCall> GetRateCalls()
    {
        string[] rates = ["getBaseVariableBorrowRate", "getVariableRateSlope1", "getVariableRateSlope2"];
        var shared = rates.Prepend("getOptimalUsageRatio")
            .Select(name => new ContractCall(RateStrategy, $"{name}(address)", Token.Address));
        var own = rates.Prepend("OPTIMAL_USAGE_RATIO").Select(name => new ContractCall(RateStrategy, $"{name}()"));
        return shared.Concat(own);
    }

    /// <summary>Returns a cap in whole tokens. Aave stores 0, or a value that is out of reach, for no cap.</summary>
    private double? GetCap(int firstBit, double price) =>
        GetBits(firstBit, 36) is > 0 and var cap && cap * price <= BookSetting.MaxCapValue ? cap : null;

    private long GetBits(int first, int count) => (long)((_configuration >> first) & ((1L << count) - 1));
}
