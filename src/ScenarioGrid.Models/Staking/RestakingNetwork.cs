using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Staking.Parts;

namespace ScenarioGrid.Models.Staking;

/// <summary>Operators who secure other services with stake that already secures a chain.</summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h years. R is the restaked stake in dollars, and V the value of the
/// services. For any coalition of operators, divide its share of R by the share of V that it can attack. The lowest
/// such ratio is c.
/// </para>
/// <code>
/// buffer       = c * R / V - 1
/// reward       = payment * V / (value of all stake)
/// attack rate  = attackRate / (1 + (1 + buffer)^4)        the first attack takes all value
/// expectedLoss = losses to these attacks and to corrupt validators at their rates + staged losses and cascades
/// netLoss      = expectedLoss + h * operatorFaults * R - h * payment * V
/// lossBound    = (1 + 1 / buffer) / operators             maximum share of R lost in the cascade after one fault
/// </code>
/// <para>
/// In a fault, one operator is slashed. A cascade follows: coalitions attack, and are slashed, for as long as any of
/// them can profit.
/// </para>
/// <para>
/// The operators form a ring. Service j is run by consecutive operators, starting at index j * operators / services.
/// Neighbouring services therefore share operators, and one coalition can attack several of them. Stake slashed in a
/// fault is also lost to the base chain.
/// </para>
/// <para>
/// Each service is assumed to be able to slash all of an operator's restaked stake.
/// </para>
/// <para>Source: <see cref="RestakingGraph"/>; EigenLayer for the concept. The ring layout is an assumption.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   stake: {kind: validator-stake, market: eth}
///   restaking: {kind: restaking-network, stake: stake, restakedShare: 10 %,
///     services: 5, value: 1B USD}
/// </code></example>
[Component("restaking-network", Family.Staking)]
[Protocol("EigenLayer", "Symbiotic", Scope = "Generic model of operators whose stake secures several services.")]
[Slot("stake", "Validators whose stake is restaked, and whose exits and slashing weaken the services. If they name "
    + "this network in their slot restaking, they also rob the services when they corrupt their chain.")]
[DefiningMechanism("the stake that secures the services", "restakedShare")]
[MainParameters(
    "restakedShare", "services", "value", "operators", "operatorsPerService", "threshold", "payment", "attackRate",
    "operatorFaults")]
[MainMeasures("stolen", "expectedLoss", "buffer", "reward")]
public sealed class RestakingNetwork(RestakingNetwork.Parameters p) : Component
{
    private const int FaultDraw = 0;

    private readonly RestakingGraph _graph = CreateGraph(p);

    private double _faultProbability;

    public sealed record Parameters : IConstrainedParameters, IAttackRoutes
    {
        /// <summary>Share of all stake that secures services too (EigenLayer in 2024: about a tenth of staked
        /// ether).</summary>
        [Sourced("EigenLayer, 2024", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Fraction> RestakedShare { get; init; } = new(0.1);

        /// <summary>Number of operators, each with the same stake.</summary>
        [Bounds(1, RestakingGraph.MaxOperators, IsInteger = true)]
        public Quantity<Count> Operators { get; init; } = new(10);

        /// <summary>Number of services, each with the same value.</summary>
        [Bounds(1, 12, IsInteger = true)] public Quantity<Count> Services { get; init; } = new(5);

        /// <summary>Number of operators per service (assumed, not calibrated).</summary>
        [Bounds(1, RestakingGraph.MaxOperators, IsInteger = true)]
        public Quantity<Count> OperatorsPerService { get; init; } = new(4);

        /// <summary>Share of a service's stake needed to attack it.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.01, 1)] public Quantity<Fraction> Threshold { get; init; } = new(0.5);

        /// <summary>
        /// Total value that depends on the services, whether or not stake secures it (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e13)] public Quantity<Usd> Value { get; init; } = new(1e9);

        /// <summary>
        /// Annual payment of the services for security, as a share of their value (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<PerYear> Payment { get; init; } = new(0.02);

        /// <summary>Slashable faults per year of each operator (assumed, not calibrated).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> OperatorFaults { get; init; } = new(0.005);

        /// <summary>
        /// Attacks per year when they are clearly profitable (assumed to be the same as for a chain).
        /// </summary>
        [Bounds(0, 1000), Uncertain("more attackers", AdverseDirection.Higher)]
        public Quantity<PerYear> AttackRate { get; init; } = new(0.1);

        public IEnumerable<(string Parameter, string Message)> Check() => OperatorsPerService > Operators
            ? [("operatorsPerService",
                $"operatorsPerService is {OperatorsPerService.Value}, but there are {Operators.Value} operators")]
            : [];

        /// <inheritdoc/>
        public IEnumerable<AttackRoute> GetRoutes(IWiredInstance self) =>
            ListRoutes(this, ((RestakingNetwork?)self.Start())?.Restaked(0)[0]);
    }

    /// <summary>Expected loss to attacks.</summary>
    public ExpectedTheft ExpectedTheft { get; } = new();

    /// <summary>All staked tokens.</summary>
    public Lane<Token> Staked { get; } = Lane.Input<Token>("stake.staked");

    /// <summary>Price of the token.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("stake/market.price");

    /// <summary>True if the validators can steal from restaked services.</summary>
    public FlagLane IsAtStake { get; } = FlagLane.Input("stake.securesServices");

    /// <summary>True once the validators have corrupted their chain.</summary>
    public FlagLane StakeIsCorrupted { get; } = FlagLane.Input("stake.isCorrupted");

    /// <summary>True if an attack of the scenario bribed them, which is not part of the annual rate.</summary>
    public FlagLane StakeIsBribed { get; } = FlagLane.Input("stake.isBribed");

    /// <summary>Annual rate at which the validators corrupt their chain.</summary>
    public Lane<PerYear> CorruptionRate { get; } = Lane.Input<PerYear>("stake.corruptionRate");

    /// <summary>Share of all stake that faults and attacks burn.</summary>
    public Lane<Fraction> Burned { get; } = Lane.Push<Fraction>("stake.burned");

    /// <summary>Share of the services' value that has not been stolen.</summary>
    public Lane<Fraction> RemainingShare { get; } = Lane.State<Fraction>(1);

    /// <summary>Value secured by restaked stake.</summary>
    [DisplayName("value of restaked services")]
    [Bounds(0)] public Lane<Usd> Value { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Yield that restaking adds, averaged over all stake.</summary>
    [Bounds(0)] public Lane<PerYear> Reward { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>
    /// Excess of the stake at risk over the gain from an attack, relative to that gain. An attack is profitable below
    /// 0.
    /// </summary>
    [Reserve] [DisplayName("buffer of restaking")]
    public Lane<Number> Buffer { get; } = Lane.Output<Number>(0, Aggregation.Min);

    /// <summary>Upper bound on the share of restaked stake that is lost after one operator's fault.</summary>
    [Bounds(0, 1)] public Lane<Fraction> LossBound { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Expected loss from attacks and initial faults, minus the services' payments. Restaking is worthwhile if it is
    /// negative.
    /// </summary>
    [DisplayName("net loss from restaking")]
    public Lane<Usd> NetLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value that attacks have taken after a fault, or that corrupt validators have taken.</summary>
    [BorneBy("the services' users", "expectedLoss", "netLoss")] [Cumulative]
    [Loss] [DisplayName("value taken from the services")]
    [Bounds(0)] public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Value.Value;

    protected override void Start(in Tick tick, int i) => Publish(i, years: 0, stolen: 0);

    protected override void BeginTick(in Tick tick) =>
        _faultProbability = -LaneMath.Expm1(-p.OperatorFaults * p.Operators * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        Burned[i] = 0;
        var draws = tick.Words(FaultDraw, i);
        var faults = (draws.Uniform0 < _faultProbability) & (Value[i] > 0);
        var stolen = faults.Any ? RunCascade(i, faults, Vec.Floor(draws.Uniform1 * p.Operators)) : 0;
        Publish(i, tick.Years, stolen + StealWithChain(i));
    }

    /// <summary>Applies the validators' theft, and returns it if they were bribed.</summary>
    /// <remarks>After a random theft the value stays, so that the expected loss can count it at its rate.</remarks>
    private Vec StealWithChain(int i)
    {
        var isRobbed = StakeIsCorrupted[i] & IsAtStake[i];
        var byBribed = Vec.Where(isRobbed & StakeIsBribed[i], p.Value * RemainingShare[i]);
        Stolen[i] = Vec.Select(isRobbed, p.Value.Value, Stolen[i]);
        RemainingShare[i] = Vec.Where(!(byBribed > 0), RemainingShare[i]);
        return byBribed;
    }

    /// <summary>Slashes one operator and simulates the cascade of attacks that then become profitable.</summary>
    /// <returns>The value stolen.</returns>
    private Vec RunCascade(int i, Mask faults, Vec faultyOperator)
    {
        Span<double> slashedShares = stackalloc double[Vec.Width];
        Span<double> stolenShares = stackalloc double[Vec.Width];
        var isFaulty = faults.ToIndicator();
        var valuePerStake = Value[i] / Vec.Max(Restaked(i), 1e-9);
        for (var path = 0; path < Vec.Width; path++)
        {
            (slashedShares[path], stolenShares[path]) =
                isFaulty[path] > 0 ? _graph.Cascade(1 << (int)faultyOperator[path], valuePerStake[path]) : (0, 0);
        }

        var stolenShare = Vec.Load(stolenShares, 0);
        Burned[i] = Vec.Load(slashedShares, 0) * p.RestakedShare;
        Stolen[i] = Vec.Min(Stolen[i] + stolenShare * Value[i], p.Value.Value);
        RemainingShare[i] = Vec.Max(RemainingShare[i] * (1 - stolenShare), 0);
        return stolenShare * Value[i];
    }

    private void Publish(int i, double years, Vec stolen)
    {
        var restaked = Restaked(i);
        Value[i] = p.Value * RemainingShare[i];
        Reward[i] = Value[i] * p.Payment / Vec.Max(Staked[i] * Price[i], 1);
        var costToGain = Vec.Min(_graph.MinAttackCostRatio * restaked / Vec.Max(Value[i], 1e-9), 1e6);
        Buffer[i] = costToGain - 1;
        LossBound[i] = Vec.Where(Value[i] > 0, RestakingGraph.CascadeLossBound(Buffer[i], 1 / p.Operators));
        var attackRate = LogitAttackChoice.Share(costToGain, 1) * p.AttackRate;
        attackRate += Vec.Where(IsAtStake[i], CorruptionRate[i]);
        ExpectedTheft.Accumulate(i, Value[i], attackRate, years, stolen);
        NetLoss[i] = ExpectedTheft.ExpectedLoss[i] + (restaked * p.OperatorFaults - Value[i] * p.Payment) * years;
    }

    /// <summary>Returns the restaked stake in dollars.</summary>
    private Vec Restaked(int i) => Staked[i] * Price[i] * p.RestakedShare;

    /// <summary>Returns the routes of the coalition that gains most per stake, and of one that takes all.</summary>
    private static IEnumerable<AttackRoute> ListRoutes(Parameters p, double? restaked)
    {
        var graph = CreateGraph(p);
        var cheapest = graph.FindCheapestCoalition(minServices: 1);
        yield return Describe("cheapest coalition", cheapest);
        if (cheapest.Services < p.Services)
        {
            yield return Describe("coalition against all services", graph.FindCheapestCoalition((int)p.Services));
        }

        AttackRoute Describe(string name, Coalition coalition)
        {
            var needs = FormattableString.Invariant($"{coalition.Operators} of {p.Operators.Value} operators");
            var stake = coalition.Stake * restaked;
            var takes = p.Value.Value * coalition.Services / p.Services.Value;
            return new(name, needs, takes, AnnualRate: null) { Capital = stake, Cost = stake, IsEconomic = true };
        }
    }

    private static RestakingGraph CreateGraph(Parameters p)
    {
        var operators = (int)p.Operators;
        var services = (int)p.Services;
        var stakes = Enumerable.Repeat(1.0 / operators, operators).ToArray();
        var restakedServices = Enumerable.Range(0, services)
            .Select(service => new RestakedService(1.0 / services, p.Threshold.Value, OperatorMask(service)));
        return new(stakes, [.. restakedServices]);

        // Returns one bit for each operator of the service.
        int OperatorMask(int service) => Enumerable.Range(0, (int)p.OperatorsPerService)
            .Aggregate(0, (mask, next) => mask | 1 << (service * operators / services + next) % operators);
    }
}
