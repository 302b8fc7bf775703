using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Models.Lending;
using static System.FormattableString;
using Amounts = System.Collections.Generic.Dictionary<string, double>;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>
/// Recorded accounts as a campaign: the files of positions and assets, and a lender with passive borrowers and
/// unconstrained keepers. Each volatile asset is a price factor with a replayed market, an exact feed and a deep pool.
/// </summary>
/// <param name="Rules">The name of the rule set.</param>
/// <param name="Market">The reserves and their settings.</param>
/// <param name="Accounts">The borrowers.</param>
internal sealed record RecordedBook(string Rules, RecordedMarket Market, IReadOnlyList<RecordedAccount> Accounts)
{
    private const string ExactFeed = "kind: push-feed, deviation: 0 %, latency: 0s, nodes: 1, nodeBias: 0, "
        + "nodeNoise: 0, nodeDelay: 0s, nodeAvailability: 100 %";

    private const string DeepPool =
        "kind: constant-product-venue, liquidity: 1e11 USD, fee: 0 bps, turnover: 0 /yr, liquiditySpeed: 0 /yr";

    private const string Behaviour = "policy: passive, rateElasticity: 0, keeperMargin: 0 %, flashFee: 0 %, "
        + "keeperLatency: 0s, keeperCapital: 1e12 USD, liquidationsPerBlock: 10000";

    /// <summary>The tokens of an account that does not borrow.</summary>
    public Amounts Deposits { get; init; } = [];

    /// <summary>The tokens that reserves hold, if that is not the difference between supply and debt.</summary>
    public Amounts Cash { get; init; } = [];

    /// <summary>The prices at the end of each tick. By default they are constant.</summary>
    public IReadOnlyList<Amounts> Prices { get; init; } = [[], []];

    public int TickSeconds { get; init; } = 12;

    /// <summary>The reserves in which an account has a position.</summary>
    public IEnumerable<RecordedReserve> Reserves =>
        Market.Reserves.Where(reserve => GetSupplied(reserve.Symbol) + GetBorrowed(reserve.Symbol) > 0);

    /// <summary>The reserves other than stablecoins.</summary>
    public IEnumerable<RecordedReserve> VolatileReserves => Reserves.Where(reserve => reserve.Price != 1);

    /// <summary>The components that accept the book.</summary>
    public IEnumerable<LenderForm> Forms => Accounts.All(account => account.Collateral.Count + account.Debt.Count == 2)
        ? [LenderForm.OnePair, LenderForm.SeveralAssets]
        : [LenderForm.SeveralAssets];

    /// <summary>The collateral of a book with one pair.</summary>
    public string Collateral => Accounts[0].Collateral.Keys.First();

    /// <summary>The debt of a book with one pair.</summary>
    public string Debt => Accounts[0].Debt.Keys.First();

    private bool IsMorpho => Rules == "morpho-blue";

    public static string GetInstanceName(string symbol, string role) => $"{symbol.ToLowerInvariant()}-{role}";

    /// <summary>Writes the files and loads them, with further keys for the instance "lender".</summary>
    public Campaign Load(LenderForm form, params IEnumerable<string> keys)
    {
        if (form == LenderForm.OnePair && Accounts[0].EMode != 0)
        {
            return WithEModeAsAssetTerms().Load(form, keys);
        }

        var folder = Directory.CreateTempSubdirectory("scenariogrid-contracts-");
        try
        {
            string GetPath(string file) => Path.Combine(folder.FullName, file);
            File.WriteAllLines(GetPath("assets.csv"), WriteAssets());
            File.WriteAllLines(GetPath("positions.csv"), WritePositions());
            File.WriteAllLines(GetPath("prices.csv"), WritePrices());
            File.WriteAllLines(GetPath("campaign.yaml"), WriteCampaign(form, keys));
            return CampaignLoader.Load(GetPath("campaign.yaml"), BuiltInComponents.Catalog, []);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>A lender with one pair takes the terms of an e-mode from the file of assets.</summary>
    private RecordedBook WithEModeAsAssetTerms()
    {
        var eMode = Market.EModes.Single(candidate => candidate.Id == Accounts[0].EMode);
        var reserves = Market.Reserves.Select(reserve =>
            reserve.Symbol == Collateral ? reserve with { Threshold = eMode.Threshold, Bonus = eMode.Bonus } : reserve);
        return this with
        {
            Market = Market with { Reserves = [.. reserves] },
            Accounts = [.. Accounts.Select(account => account with { EMode = 0 })],
        };
    }

    private double GetSupplied(string symbol) =>
        Deposits.GetValueOrDefault(symbol) + Accounts.Sum(account => account.Collateral.GetValueOrDefault(symbol));

    private double GetBorrowed(string symbol) => Accounts.Sum(account => account.Debt.GetValueOrDefault(symbol));

    private IEnumerable<string> WriteAssets()
    {
        yield return "asset,price,ltv,threshold,bonus,follows,cash";
        foreach (var (symbol, price, loanToValue, threshold, bonus) in Reserves)
        {
            var factor = price == 1 ? BookAsset.DollarFactor : symbol;
            var cash = Cash.GetValueOrDefault(symbol, GetSupplied(symbol) - GetBorrowed(symbol));
            var cashCell = IsMorpho && symbol == Collateral ? "" : Invariant($"{cash}");
            yield return Invariant($"{symbol},{price},{loanToValue},{threshold},{bonus},{factor},{cashCell}");
        }
    }

    private IEnumerable<string> WritePositions()
    {
        yield return "account,asset,supplied,borrowed,threshold,bonus";
        foreach (var (number, account) in Accounts.Append(new RecordedAccount(0, Deposits, [])).Index())
        {
            var eMode = Market.EModes.SingleOrDefault(candidate => candidate.Id == account.EMode);
            foreach (var symbol in account.Collateral.Keys.Union(account.Debt.Keys))
            {
                var supplied = account.Collateral.GetValueOrDefault(symbol);
                var borrowed = account.Debt.GetValueOrDefault(symbol);
                var hasOwnTerms = supplied > 0 && eMode is not null && eMode.Assets.Contains(symbol);
                var terms = hasOwnTerms ? Invariant($"{eMode!.Threshold},{eMode.Bonus}") : ",";
                if (supplied + borrowed > 0)
                {
                    yield return Invariant($"account{number},{symbol},{supplied},{borrowed},{terms}");
                }
            }
        }
    }

    private IEnumerable<string> WritePrices()
    {
        const long StartTime = 1_700_006_400;
        yield return string.Join(',', VolatileReserves.Select(reserve => reserve.Symbol).Prepend("time"));
        foreach (var (row, prices) in Prices.Prepend([]).Index())
        {
            var cells = VolatileReserves
                .Select(reserve => Invariant($"{prices.GetValueOrDefault(reserve.Symbol, reserve.Price)}"));
            yield return string.Join(',', cells.Prepend(Invariant($"{StartTime + row * TickSeconds}")));
        }
    }

    private IEnumerable<string> WriteCampaign(LenderForm form, IEnumerable<string> keys)
    {
        yield return Invariant($"""
            version: 1
            campaign: recorded
            paths: 8
            scenario:
              horizon: {Prices.Count * TickSeconds}s
              tick: {TickSeconds}s
              instances:
            """);
        foreach (var reserve in VolatileReserves)
        {
            var market = GetInstanceName(reserve.Symbol, "market");
            var series = $"series: {{file: prices.csv, close: {reserve.Symbol}}}";
            yield return Invariant($"    {market}: {{kind: replay-market, spot: {reserve.Price} USD, {series}}}");
            yield return $"    {GetInstanceName(reserve.Symbol, "feed")}: {{{ExactFeed}, market: {market}}}";
            yield return $"    {GetInstanceName(reserve.Symbol, "pool")}: {{{DeepPool}, market: {market}}}";
        }

        const string Positions = "positions: {file: positions.csv, assets: assets.csv, rows: all, units: tokens}";
        string[] lender = [$"rules: {Rules}", Positions, Behaviour, .. WriteSlots(form), .. WriteSettings(), .. keys];
        yield return $"    lender: {{kind: cdp-lending, {string.Join(", ", lender)}}}";
    }

    private IEnumerable<string> WriteSlots(LenderForm form)
    {
        if (form == LenderForm.SeveralAssets)
        {
            string WriteMap(string role) => string.Join(", ", VolatileReserves
                .Select(reserve => $"{reserve.Symbol}: {GetInstanceName(reserve.Symbol, role)}"));
            return [$"oracles: {{{WriteMap("feed")}}}", $"routers: {{{WriteMap("pool")}}}"];
        }

        string[] slots =
            [$"oracle: {GetInstanceName(Collateral, "feed")}", $"router: {GetInstanceName(Collateral, "pool")}"];
        var isDebtVolatile = VolatileReserves.Any(reserve => reserve.Symbol == Debt);
        return isDebtVolatile ? slots.Append($"borrowed: {GetInstanceName(Debt, "market")}") : slots;
    }

    private IEnumerable<string> WriteSettings()
    {
        var settings = Market.Settings;
        yield return Invariant($"reserveFactor: {settings.ReserveFactor}, rateKink: {settings.OptimalUtilisation}");
        yield return Invariant($"rateBase: {settings.BaseRate} /yr, rateSlope: {settings.Slope1} /yr");
        yield return Invariant($"rateSlopeHigh: {settings.Slope2} /yr");
        if (!IsMorpho)
        {
            yield return Invariant($"protocolFee: {settings.ProtocolFee}");
        }
    }
}
