using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Staking;

/// <summary>Operators who secure other services with stake that already secures a chain.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; R = restaked stake in dollars, V = value of the services:</para>
/// <code>
/// buffer   = cheapest R/V - 1             cheapest: least share of the stake for each share of the value it attacks
/// reward   = payment V / (all stake)
/// attacks  = attackRate / (1 + (1 + buffer)^4)          a year; the first takes all
/// expected = what these attacks take at their rate + what cascades take on the path
/// net      = expected + h operatorFaults R - h payment V
/// fault      an operator loses his stake; then groups attack as long as one gains, and lose theirs
/// bound    = (1 + 1/buffer) / operators   of the stake, whatever the first fault sets off
/// </code>
/// <para>Service j is run by a number of operators in a row, beginning with operator j operators/services, in a ring:
/// neighbours share operators, so that one group can attack several. What a fault burns is missing from the chain
/// too.</para>
/// <para>Shapes: every lane is [paths]. Assumes that all restaked stake of an operator can be slashed by each
/// service.</para>
/// <para>Source: <see cref="RestakingGraph"/>; EigenLayer for the idea. Layout: own assumption.</para>
/// </remarks>
[Component("restaking-network", Family.Staking)]
public sealed class RestakingNetwork(RestakingNetwork.Parameters p) : Component
{
    private const int FaultDraw = 0;

    private readonly RestakingGraph _graph = Layout(p);

    private double _fault;

    public sealed record Parameters : IChecked
    {
        /// <summary>Share of all stake that secures services too (EigenLayer in 2024: about a tenth of staked
        /// ether).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RestakedShare { get; init; } = new(0.1);

        /// <summary>Operators, with as much stake each.</summary>
        [Bounds(1, RestakingGraph.OperatorsMost, Whole = true)]
        public Quantity<Count> Operators { get; init; } = new(10);

        /// <summary>Services, with as much value each.</summary>
        [Bounds(1, 12, Whole = true)] public Quantity<Count> Services { get; init; } = new(5);

        /// <summary>Operators of a service (own assumption).</summary>
        [Bounds(1, RestakingGraph.OperatorsMost, Whole = true)]
        public Quantity<Count> Breadth { get; init; } = new(4);

        /// <summary>Share of the stake of a service that can attack it.</summary>
        [Bounds(0.01, 1)] public Quantity<Fraction> Threshold { get; init; } = new(0.5);

        /// <summary>Value that depends on all services together, whether stake secures them or not (own
        /// assumption).</summary>
        [Bounds(0, 1e13)] public Quantity<Usd> Value { get; init; } = new(1e9);

        /// <summary>Share of that which they pay for security in a year (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<PerYear> Payment { get; init; } = new(0.02);

        /// <summary>Faults per year of each operator that cost him his stake (own assumption).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> OperatorFaults { get; init; } = new(0.005);

        /// <summary>Attacks per year where they surely pay (own assumption, as for a chain).</summary>
        [Bounds(0, 1000), Chance("more attackers", Worse.Higher)]
        public Quantity<PerYear> AttackRate { get; init; } = new(0.1);

        public IEnumerable<(string Parameter, string Message)> Check() => Breadth > Operators
            ? [("breadth", $"breadth is {Breadth.Value}, but there are {Operators.Value} operators")]
            : [];
    }

    /// <summary>What attacks take by the odds.</summary>
    public ExpectedTheft ExpectedTheft { get; } = new();

    /// <summary>All staked tokens.</summary>
    public Lane<Token> Staked { get; } = Lane.Input<Token>("stake.staked");

    /// <summary>Price of the token.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("stake/market.price");

    /// <summary>Share of all stake that faults and attacks burn.</summary>
    public Lane<Fraction> Burned { get; } = Lane.Push<Fraction>("stake.burned");

    /// <summary>Share of the value that is still there.</summary>
    public Lane<Fraction> Left { get; } = Lane.State<Fraction>(1);

    /// <summary>Value that hangs on restaked stake.</summary>
    [Called("value of restaked services")]
    [Bounds(0)] public Lane<Usd> Value { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What it adds to the yield of all stake.</summary>
    public Lane<PerYear> Reward { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Stake beyond what an attack gains, over the gain; below 0 an attack pays.</summary>
    [Reserve] [Called("buffer of restaking")]
    public Lane<Number> Buffer { get; } = Lane.Output<Number>(0, Over.Min);

    /// <summary>Most of the restaked stake that is lost after the fault of one operator.</summary>
    [Bounds(0, 1)] public Lane<Fraction> LossBound { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>What attacks and first faults cost on average, less what the services pay; below 0 where restaking is
    /// worth it.</summary>
    [Called("loss by restaking, its pay taken off")]
    public Lane<Usd> NetLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value that attacks have taken after a fault.</summary>
    [Harm] [Called("value taken in cascades")]
    [Bounds(0)] public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i) => Publish(i, years: 0, stolen: 0);

    protected override void Begin(in Tick tick) =>
        _fault = -LaneMath.Expm1(-p.OperatorFaults * p.Operators * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        Burned[i] = 0;
        var words = tick.Words(FaultDraw, i);
        var faults = (words.Uniform0 < _fault) & (Value[i] > 0);
        var stolen = faults.Any ? Fall(i, faults, Vec.Floor(words.Uniform1 * p.Operators)) : 0;
        Publish(i, tick.Years, stolen);
    }

    /// <summary>One operator falls, and with him who gains by it.</summary>
    /// <returns>The value stolen.</returns>
    private Vec Fall(int i, Mask faults, Vec who)
    {
        Span<double> stake = stackalloc double[Vec.Width], value = stackalloc double[Vec.Width];
        Vec isFaulty = faults.AsOne(), ratio = Value[i] / Vec.Max(Restaked(i), 1e-9);
        for (var path = 0; path < Vec.Width; path++)
        {
            (stake[path], value[path]) = isFaulty[path] > 0 ? _graph.Cascade(1 << (int)who[path], ratio[path]) : (0, 0);
        }

        var taken = Vec.Load(value, 0);
        Burned[i] = Vec.Load(stake, 0) * p.RestakedShare;
        Stolen[i] += taken * Value[i];
        Left[i] = Vec.Max(Left[i] * (1 - taken), 0);
        return taken * Value[i];
    }

    private void Publish(int i, double years, Vec stolen)
    {
        var restaked = Restaked(i);
        Value[i] = p.Value * Left[i];
        Reward[i] = Value[i] * p.Payment / Vec.Max(Staked[i] * Price[i], 1);
        var cover = Vec.Min(_graph.Cheapest * restaked / Vec.Max(Value[i], 1e-9), 1e6);
        Buffer[i] = cover - 1;
        LossBound[i] = Vec.Where(Value[i] > 0, RestakingGraph.Bound(Buffer[i], 1 / p.Operators));
        ExpectedTheft.Count(i, Value[i], Temptation.Share(cover, 1) * p.AttackRate, years, stolen);
        NetLoss[i] = ExpectedTheft.ExpectedLoss[i]
            + (restaked * p.OperatorFaults - Value[i] * p.Payment) * years;
    }

    /// <summary>Restaked stake in dollars.</summary>
    private Vec Restaked(int i) => Staked[i] * Price[i] * p.RestakedShare;

    private static RestakingGraph Layout(Parameters p)
    {
        int operators = (int)p.Operators, services = (int)p.Services;
        var stakes = Enumerable.Repeat(1.0 / operators, operators).ToArray();
        return new(stakes, [.. Enumerable.Range(0, services).Select(service => (1.0 / services,
            p.Threshold.Value, Enumerable.Range(0, (int)p.Breadth)
                .Aggregate(0, (all, next) => all | 1 << (service * operators / services + next) % operators)))]);
    }
}
