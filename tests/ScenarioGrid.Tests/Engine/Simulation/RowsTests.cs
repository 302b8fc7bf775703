using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Tests of lanes with several rows and of the components that read them.</summary>
public class RowsTests
{
    private const int Ticks = 5;

    private static readonly ComponentCatalog Catalog = new(typeof(TestTower).Assembly);

    // Stages run in order, so each reader sees the rows of the current tick: 1, 10 and 100 times the tick index.
    // The measures are the first row of one tower, and the sum of all rows of both towers.
    private static readonly double[] Expected = [Ticks - 1, 2 * 111 * (Ticks - 1)];

    [Fact]
    public void A_reader_sees_every_row_of_every_instance()
    {
        var plan = new ScenarioPlan(Read("{kind: test-viewer, towers: [one, two]}").Campaign!);
        var block = ScenarioFactory.StartBlock(
            plan, plan.Cells.Settings(0), ScenarioFactory.CreateInstances(plan), 0, null);
        block.Run(Ticks);
        Assert.Equal(Expected, Measured(plan, block.Read).ToArray());
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void Partitions_exchange_every_row(int count)
    {
        var plan = new ScenarioPlan(Read("{kind: test-viewer, towers: [one, two]}").Campaign!);
        var settings = plan.Cells.Settings(0);
        var boundary = ScenarioPartition.GetBoundaryLanes(plan, settings, count);
        ScenarioPartition[] parts =
            [
                .. Enumerable.Range(0, count)
                    .Select(part => new ScenarioPartition(plan, settings, plan.Campaign.Paths, block: 0, part, count)),
            ];
        for (var tick = 0; tick < Ticks; tick++)
        {
            foreach (var (index, phase) in parts[0].Phases.Index())
            {
                Array.ForEach(parts, part => part.Step(tick, index));
                foreach (var address in boundary.Where(a => phase.Instances.Contains(a.Instance)))
                {
                    var owner = ScenarioPartition.GetOwner(address.Instance, count);
                    var sent = parts[owner].Send(address);
                    Assert.Equal(3 * plan.GetPaddedPathCount(0), sent.Length);
                    foreach (var part in parts.Where((_, p) => p != owner))
                    {
                        part.Receive(address, sent);
                    }
                }
            }
        }

        var measured = parts.SelectMany(p => p.ReadMeasures()).OrderBy(m => m.Measure).Select(m => m.Values[0]);
        Assert.Equal(Expected, measured.ToArray());
    }

    /// <summary>The reader's table lanes adapt to the number of floors that the house has.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(7)]
    public void A_table_lane_takes_its_row_count_from_the_connected_port(int floors)
    {
        var house = $"house: {{kind: test-house, floors: {floors}}}";
        var plan = new ScenarioPlan(Read("{kind: test-lift, house: house}", house).Campaign!);
        var block = ScenarioFactory.StartBlock(
            plan, plan.Cells.Settings(0), ScenarioFactory.CreateInstances(plan), 0, null);
        block.Run(Ticks);

        // The house receives 1 + ... + n from the lift in every tick except the first, because of the one-tick delay.
        Assert.Equal([(Ticks - 1) * floors * (floors + 1) / 2], Measured(plan, block.Read).ToArray());
    }

    [Fact]
    public void A_reader_with_a_different_row_count_is_rejected() =>
        Assert.Contains("viewer.height takes 1 rows, but one.heights has 3",
            Read("{kind: test-glance, tower: one}").Problems, StringComparison.Ordinal);

    private static (Campaign? Campaign, string Problems) Read(string viewer, string more = "three: {kind: test-tower}")
    {
        var problems = new DiagnosticBag();
        var campaign = CampaignFile.Read($$"""
            version: 1
            campaign: rows
            paths: 8
            scenario:
              horizon: {{Ticks}}s
              tick: 1s
              instances:
                one: {kind: test-tower}
                two: {kind: test-tower}
                {{more}}
                viewer: {{viewer}}
            """, Catalog, problems);
        return (campaign, problems.ToString()!);
    }

    private delegate void Reading(int measure, Span<double> paths);

    private static IEnumerable<double> Measured(ScenarioPlan plan, Reading read)
    {
        for (var measure = 0; measure < plan.Campaign.Measures.Count; measure++)
        {
            var values = new double[8];
            read(measure, values);
            yield return values[0];
        }
    }
}

/// <summary>A component whose three output rows are 1, 10 and 100 times the tick index.</summary>
[Component("test-tower", Family.Markets)]
public sealed class TestTower : Component
{
    public Lane<Number> Heights { get; } = Lane.Output<Number>(rows: 3);

    public override void Step(in Tick tick)
    {
        var factor = 1;
        for (var row = 0; row < Heights.Rows; row++, factor *= 10)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                Heights[row, i] = factor * tick.Index;
            }
        }
    }
}

/// <summary>A component that sums all rows of all towers and copies the first row of the first tower.</summary>
[Component("test-viewer", Family.Venues)]
public sealed class TestViewer : Component
{
    public LaneList<Number> Towers { get; } = Lane.Inputs<Number>("towers.heights", rows: 3);

    public Lane<Number> Sum { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public Lane<Number> Ground { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Ground[i] = Towers[0][i];
            Sum[i] = Vec.Zero;
            for (var tower = 0; tower < Towers.Count; tower++)
            {
                for (var row = 0; row < 3; row++)
                {
                    Sum[i] += Towers[tower][row, i];
                }
            }
        }
    }
}

/// <summary>A component that wrongly declares a single-row input for an output with several rows.</summary>
[Component("test-glance", Family.Venues)]
public sealed class TestGlance : Component
{
    public Lane<Number> Height { get; } = Lane.Input<Number>("tower.heights");

    public override void Step(in Tick tick)
    {
    }
}

/// <summary>A component with one output row and one inbox row per floor. It sums everything that it receives.</summary>
[Component("test-house", Family.Venues)]
public sealed class TestHouse(TestHouse.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Floors.</summary>
        [Bounds(1, 10, IsInteger = true)] public Quantity<Count> Floors { get; init; } = new(3);
    }

    public Lane<Number> Numbers { get; } = Lane.Output<Number>(rows: (int)p.Floors);

    public Lane<Number> Sent { get; } = Lane.Inbox<Number>((int)p.Floors);

    public Lane<Number> Total { get; } = Lane.Output<Number>(0, Aggregation.Final);

    protected override void Start(in Tick tick, int i)
    {
        for (var floor = 0; floor < Numbers.Rows; floor++)
        {
            Numbers[floor, i] = floor + 1;
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        for (var floor = 0; floor < Sent.Rows; floor++)
        {
            Total[i] += Sent[floor, i];
        }
    }
}

/// <summary>A component that reads every row of a house and pushes the same values back to it.</summary>
[Component("test-lift", Family.Venues)]
public sealed class TestLift : Component
{
    public TestLift() => Seen = Lane.StateTable<Number>(Numbers);

    public Lane<Number> Numbers { get; } = Lane.InputTable<Number>("house.numbers");

    public Lane<Number> Seen { get; }

    public Lane<Number> Send { get; } = Lane.PushTable<Number>("house.sent");

    protected override void Step(in Tick tick, int i)
    {
        for (var floor = 0; floor < Seen.Rows; floor++)
        {
            Seen[floor, i] = Numbers[floor, i];
            Send[floor, i] = Seen[floor, i];
        }
    }
}
