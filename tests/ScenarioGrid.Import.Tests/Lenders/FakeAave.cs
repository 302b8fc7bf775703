using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Tests.Nodes;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>The view functions of an Aave 3.6 pool on a <see cref="FakeNode"/>, for tests of failures.</summary>
/// <remarks>
/// Reserve 0 is USDC, and the others are collateral at 2,000 USD with a threshold of 80 %. All have 6 decimals, and
/// indexes of 1. Borrower n borrows 1,000 + n USDC against two tokens in block 200 + 10 n. The oracle is also the
/// rate strategy, which charges no interest.
/// </remarks>
internal sealed class FakeAave
{
    private const long Unit = 1_000_000;
    private const long PriceUnit = 100_000_000;
    private const long CollateralPrice = 2000;

    private static readonly BigInteger Ray = BigInteger.Pow(10, 27);
    private static readonly byte[] NoCategory = FakeNode.Words(32, 0, 0);

    private readonly string[] _symbols;

    public FakeAave(int borrowers = 60, params string[] collaterals)
    {
        _symbols = ["USDC", .. collaterals.DefaultIfEmpty("WETH")];
        Borrowers = [.. Enumerable.Range(0, borrowers).Select(index => FakeNode.At(10_000 + index))];
        Node = new FakeNode { DeploymentBlock = 150, LatestBlock = 400 + 10 * borrowers };
        DefinePool();
        for (var id = 0; id < _symbols.Length; id++)
        {
            DefineReserve(id);
        }

        foreach (var (index, borrower) in Borrowers.Index())
        {
            Node.AddLog(200 + 10 * index, AaveImporter.GetBorrowEvent(Pool), borrower);
        }
    }

    public static Address Pool { get; } = FakeNode.At(1);

    public static Address Provider { get; } = FakeNode.At(2);

    public static Address Oracle { get; } = FakeNode.At(3);

    public FakeNode Node { get; }

    public Address[] Borrowers { get; }

    /// <summary>Further bits in the configuration of each collateral.</summary>
    public BigInteger FurtherTerms { get; set; }

    public static Address GetToken(int id) => FakeNode.At(1000 + id);

    public static Address GetDebtToken(int id) => FakeNode.At(3000 + id);

    /// <summary>Imports the pool directly from the node, or with other settings.</summary>
    public Task<ImportResult> ImportAsync(LenderOptions? options = null, ChainOptions? chain = null) =>
        new AaveImporter(Pool, options ?? new()).RunAsync(chain ?? FakeNode.CreateOptions(Node));

    /// <summary>Adds the e-mode category 7, with an LTV of 90 %, as in the versions 3.2 to 3.5.</summary>
    public void AddCategory(string label, int collateralBitmap, int borrowableBitmap)
    {
        byte[] data = [.. FakeNode.Words(32, 9000, 9300, 10_200, 0, 5 * 32), .. FakeNode.Text(label)[32..]];
        Node.Define(Pool, "getEModeCategoryData(uint8)", words => words[0] == 7 ? data : NoCategory)
            .Define(Pool, "getEModeCategoryCollateralBitmap(uint8)", collateralBitmap)
            .Define(Pool, "getEModeCategoryBorrowableBitmap(uint8)", borrowableBitmap);
    }

    private static int GetId(BigInteger token) => (int)(token - GetToken(0));

    private static int GetIndex(BigInteger borrower) => (int)(borrower - FakeNode.At(10_000));

    private static long GetDebt(BigInteger borrower) => 1000 + GetIndex(borrower);

    private static byte[] GetAccountData(BigInteger borrower)
    {
        var health = BigInteger.Pow(10, 18) * 3200 / GetDebt(borrower);
        return FakeNode.Words(2 * CollateralPrice * PriceUnit, GetDebt(borrower) * PriceUnit, 0, 8000, 7500, health);
    }

    private byte[] GetReserveData(int id)
    {
        const long Active = 1L << 56;
        const long Borrowable = 1L << 58;
        var terms = Active | (id == 0 ? Borrowable : 7500 | (8000L << 16) | (10_500L << 32) | FurtherTerms);
        return FakeNode.Words(
            terms, Ray, 0, Ray, 0, 0, 0, id, FakeNode.At(2000 + id), 0, GetDebtToken(id), Oracle, 0, 0, 0);
    }

    private BigInteger GetBitmap(BigInteger account)
    {
        var collateralId = 1 + GetIndex(account) % (_symbols.Length - 1);
        return Borrowers.Contains(new Address(account)) ? 1 + (BigInteger.One << (2 * collateralId + 1)) : 0;
    }

    private void DefinePool()
    {
        var tokens = Enumerable.Range(0, _symbols.Length).Select(GetToken).ToArray();
        Node.Define(Pool, "getReservesList()", _ => FakeNode.List(tokens))
            .Define(Pool, "ADDRESSES_PROVIDER()", Provider)
            .Define(Pool, "POOL_REVISION()", 10)
            .Define(Pool, "getReserveData(address)", words => GetReserveData(GetId(words[0])));
        Node.Define(Pool, "getReserveNormalizedIncome(address)", Ray)
            .Define(Pool, "getReserveNormalizedVariableDebt(address)", Ray)
            .Define(Pool, "getReserveDeficit(address)", BigInteger.Zero)
            .Define(Pool, "getVirtualUnderlyingBalance(address)", 100_000 * Unit)
            .Define(Pool, "getUserEMode(address)", BigInteger.Zero)
            .Define(Pool, "getUserAccountData(address)", words => GetAccountData(words[0]));
        Node.Define(Pool, "getUserConfiguration(address)", words => FakeNode.Words(GetBitmap(words[0])))
            .Define(Pool, "getEModeCategoryData(uint8)", _ => NoCategory);
        foreach (var name in (string[])["BaseVariableBorrowRate", "VariableRateSlope1", "VariableRateSlope2"])
        {
            Node.Define(Oracle, $"get{name}(address)", BigInteger.Zero);
        }

        Node.Define(Oracle, "getOptimalUsageRatio(address)", Ray / 2);
        Node.Define(Provider, "getPriceOracle()", Oracle).Define(Provider, "getPriceOracleSentinel()", BigInteger.Zero);
        Node.Define(Oracle, "BASE_CURRENCY()", BigInteger.Zero)
            .Define(Oracle, "BASE_CURRENCY_UNIT()", PriceUnit)
            .Define(Oracle, "getAssetPrice(address)",
                words => FakeNode.Words(PriceUnit * (GetId(words[0]) == 0 ? 1 : CollateralPrice)));
    }

    private void DefineReserve(int id)
    {
        var debt = id == 0 ? Borrowers.Sum(borrower => GetDebt(borrower) * Unit) : 0;
        Node.DefineToken(GetToken(id), _symbols[id], decimals: 6)
            .Define(FakeNode.At(2000 + id), "scaledBalanceOf(address)", 2 * Unit)
            .Define(GetDebtToken(id), "scaledBalanceOf(address)", words => FakeNode.Words(GetDebt(words[0]) * Unit))
            .Define(GetDebtToken(id), "scaledTotalSupply()", debt);
        Node.Define(FakeNode.At(2000 + id), "scaledTotalSupply()", debt + 100_000 * Unit);
    }
}
