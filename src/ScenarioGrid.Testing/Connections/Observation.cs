using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Connections;

/// <summary>One simulation of a generated system.</summary>
internal sealed class Observation
{
    /// <summary>The built-in ports that carry a valuation or a cancellation instead of a payment or an order.</summary>
    private static readonly string[] Reports =
        ["initialDepth", "secured", "hedgeProfit", "userCancelledBase", "userCancelledQuote"];

    private readonly Campaign _campaign;
    private readonly Dictionary<string, Instance> _instances;
    private readonly List<Flow> _flows;
    private readonly Dictionary<string, double> _means;
    private readonly Dictionary<string, double> _earlierMeans;
    private readonly Dictionary<string, Figure> _earlyInputs;

    /// <summary>Simulates a campaign.</summary>
    public Observation(string name, Campaign campaign)
    {
        Name = name;
        _campaign = campaign;
        var plan = new ScenarioPlan(campaign, campaign.Paths);
        var instances = ScenarioFactory.CreateInstances(plan);
        var block = ScenarioFactory.StartBlock(plan, plan.GetTracedSettings(0), instances, 0, last: null);
        _instances = instances.ToDictionary(instance => instance.Name);
        _flows = [.. instances.SelectMany(ListFlows)];
        block.AfterTick = AddFlows;

        var earlierTicks = Events.CountTicks(Events.Halfway, campaign);
        block.Run(Events.CountTicks(Events.Onset, campaign));
        var consumer = _instances[SystemBuilder.Consumer];
        _earlyInputs = consumer.Kind.Ports.Where(port => port.Kind == LaneKind.Input).DistinctBy(port => port.Name)
            .ToDictionary(port => port.Name, port => GetFinal(consumer.Name, port.Name));
        block.Run(earlierTicks - block.TicksDone);
        _earlierMeans = ReadMeans(block);
        block.Run(campaign.Ticks - earlierTicks);
        _means = ReadMeans(block);
    }

    /// <summary>The events of the simulation.</summary>
    public string Name { get; }

    /// <summary>Returns the mean of a measure.</summary>
    public Figure this[MeasureSpec measure] => new(measure.Name, Name, _means[measure.Name]);

    /// <summary>
    /// Returns the mean that a measure would have if the horizon ended halfway after the first event.
    /// </summary>
    public Figure GetEarlier(MeasureSpec measure) => new(measure.Name, Name, _earlierMeans[measure.Name]);

    /// <summary>Returns the measures of an instance.</summary>
    public IEnumerable<MeasureSpec> ListMeasures(string instance) =>
        _campaign.Measures.Where(measure => measure.Name.StartsWith(instance + ".", StringComparison.Ordinal));

    /// <summary>Returns the total of each push and outflow of money or tokens of an instance.</summary>
    public IEnumerable<Figure> ListMoved(string instance) => _flows.Where(flow => flow.Instance == instance)
        .Select(flow => new Figure($"The total of {instance}.{flow.Port.Name}", Name, flow.Total));

    /// <summary>Returns the total outflow of an instance, in the whole run or before any theft or attack.</summary>
    public double GetOutflow(string instance, bool isEarly) => _flows
        .Where(flow => flow.Instance == instance && flow.Port.OutflowAsset is not null)
        .Sum(flow => isEarly ? flow.EarlyTotal : flow.Total);

    /// <summary>Returns the value of an input of the consumer before any theft or attack.</summary>
    public Figure GetEarlyInput(string port) => _earlyInputs[port];

    /// <summary>Returns the final value of a port.</summary>
    public Figure GetFinal(string instance, string port) =>
        new($"{instance}.{port}", Name, _instances[instance].Port(port).Sum(GetMean));

    private static IEnumerable<Flow> ListFlows(Instance instance)
    {
        foreach (var (port, lanes) in instance.Kind.Ports.Zip(instance.Lanes))
        {
            // The outflows of a venue include the quotes that it withdraws.
            var isOutflow = instance.Kind.Stage == Stage.Venue
                ? port.Name == WellKnownNames.Ports.Volume
                : port.OutflowAsset is not null;
            var isMoney = (port.Unit == Usd.Info || port.Unit == Token.Info)
                && !Reports.Contains(port.Route?.Port ?? port.Name);
            if (isMoney && (isOutflow || port.Kind == LaneKind.Push))
            {
                yield return new Flow(instance.Name, port, lanes);
            }
        }
    }

    private static double GetMean(Lane lane)
    {
        var sum = 0.0;
        foreach (var value in lane.AllRows)
        {
            sum += value;
        }

        return sum / lane.Paths;
    }

    private void AddFlows(int tick)
    {
        // The first tick opens the initial positions, and the last values the open ones.
        if (tick == 0 || tick == _campaign.Ticks - 1)
        {
            return;
        }

        var isEarly = tick < Events.CountTicks(Events.Onset, _campaign);
        foreach (var flow in _flows)
        {
            flow.Total += flow.Lanes.Sum(GetMean);
            flow.EarlyTotal = isEarly ? flow.Total : flow.EarlyTotal;
        }
    }

    private Dictionary<string, double> ReadMeans(ScenarioBlock block)
    {
        var values = _campaign.Measures.Select(_ => new double[_campaign.Paths]).ToArray();
        block.Read(values, first: 0, _campaign.Paths);
        return _campaign.Measures.Zip(values).ToDictionary(
            pair => pair.First.Name,
            pair => pair.Second.Where(value => !double.IsNaN(value)).DefaultIfEmpty(double.NaN).Average());
    }

    private sealed record Flow(string Instance, PortInfo Port, Lane[] Lanes)
    {
        public double Total { get; set; }

        public double EarlyTotal { get; set; }
    }
}
