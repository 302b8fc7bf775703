using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Testing;
using ScenarioGrid.Tests.Models.Lending;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>
/// The lender of a loaded campaign, stepped by itself. Its venues have no price impact, so that amounts can be compared
/// with the contracts to many digits.
/// </summary>
internal sealed class SteppedLender
{
    /// <summary>The length of a tick that stands for one block of the node, in which no interest accrues.</summary>
    public const double Instant = 1e-9;

    private const double VenueDepth = 1e24;

    private readonly RecordedBook _book;
    private readonly LenderForm _form;
    private readonly ComponentKind _kind;
    private readonly Component _lender;
    private readonly Harness _harness;

    /// <param name="book">The accounts.</param>
    /// <param name="form">The component.</param>
    /// <param name="ticks">The number of ticks after which the lender values keepers' unsold collateral.</param>
    /// <param name="keys">Further keys of the lender in the campaign.</param>
    public SteppedLender(RecordedBook book, LenderForm form, int ticks, params IEnumerable<string> keys)
    {
        var instance = book.Load(form, keys).Instances.Single(candidate => candidate.Name == "lender");
        _book = book;
        _form = form;
        _kind = instance.Kind;
        _lender = _kind.Create([.. instance.Values]);
        _harness = new Harness(_lender, seconds: Instant, count: ticks);
        SetInput("chain.blocks", 1);
        SetPrices(book.VolatileReserves.ToDictionary(reserve => reserve.Symbol, reserve => reserve.Price));
        _harness.Start();
    }

    /// <summary>The positions that the campaign has read.</summary>
    public PositionBook Positions => _kind.Data.OfType<PositionBook>().Single();

    /// <summary>The debt that keepers have repaid in a run of one tick.</summary>
    public double Repaid => this["liquidated"] - this["badDebtRealised"];

    /// <summary>The value of the collateral that keepers have received in a run of one tick.</summary>
    public double Received => Repaid + this["keeperProfit"];

    /// <summary>Returns the value of a port in the latest tick.</summary>
    public double this[string port] => GetLane(port).Span[0];

    public SteppedLender Set(string port, double value)
    {
        _harness.Set(GetLane(port), value);
        return this;
    }

    /// <summary>Sets the input that a campaign would connect to a route, such as "chain.isUp".</summary>
    public SteppedLender SetInput(string route, double value)
    {
        var lanes = _kind.Ports.Select(port => port.Read(_lender)).OfType<Lane>();
        _harness.Set(lanes.First(lane => lane.Route == route), value);
        return this;
    }

    /// <summary>Sets the prices of assets at their oracles, markets and venues.</summary>
    public SteppedLender SetPrices(IReadOnlyDictionary<string, double> prices)
    {
        foreach (var (symbol, price) in prices)
        {
            if (_form == LenderForm.OnePair && symbol == _book.Debt)
            {
                SetInput("borrowed.price", price);
                continue;
            }

            var venue = _form == LenderForm.OnePair ? "router" : $"routers.{symbol}";
            SetInput($"{GetOracle(symbol)}.price", price).SetInput($"{venue}/market.price", price);
            SetInput($"{venue}.spot", price).SetInput($"{venue}.isUp", 1).SetInput($"{venue}.latency", 1);
            SetInput($"{venue}.reserveBase", VenueDepth / price).SetInput($"{venue}.reserveQuote", VenueDepth);
            SetInput($"{venue}.sellFill", 1).SetInput($"{venue}.averageSellPrice", price);
        }

        return this;
    }

    public SteppedLender SetPriceAge(double seconds) => SetInput($"{GetOracle(_book.Collateral)}.age", seconds);

    public SteppedLender Step(double seconds = Instant)
    {
        _harness.SetTickLength(seconds).Step();
        return this;
    }

    /// <summary>Changes the prices, requests a small loan against ample collateral and runs one block.</summary>
    public Availability Probe(IReadOnlyDictionary<string, double> prices)
    {
        SetPrices(prices).Set("attackCollateral", 100).Set("attackDebt", 1000).Step();
        return new Availability(this["attackBorrowed"] > 0, this["liquidated"] > 0);
    }

    /// <summary>Returns the keys that let a lender accept the loan of <see cref="Probe"/>.</summary>
    public static IEnumerable<string> GetProbeKeys(RecordedBook book, LenderForm form) =>
        form == LenderForm.SeveralAssets ? [$"attackAsset: {book.Collateral}"] : [];

    private string GetOracle(string symbol) => _form == LenderForm.OnePair ? "oracle" : $"oracles.{symbol}";

    private Lane GetLane(string port) => (Lane)_kind.FindPort(port)!.Read(_lender);
}
