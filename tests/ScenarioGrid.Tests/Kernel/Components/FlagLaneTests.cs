using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Kernel.Components;

[Trait("Covers", "EveryKind")]
public class FlagLaneTests
{
    [Fact]
    public void A_mask_is_stored_as_ones_and_positive_zeros_in_its_own_row()
    {
        var flags = FlagLane.State(rows: 2);
        flags.Attach(Vec.MaxWidth);
        double[] signs = [1, -1, -1, 1, -1, 1, 1, -1];

        for (var i = 0; i < flags.Vectors; i++)
        {
            flags[1, i] = Vec.Load(signs, i) > 0;
        }

        double[] expected = [0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0, 1, 1, 0];
        Assert.Equal(Bits(expected), Bits(flags.AllRows.ToArray()));
        Assert.True(flags[0].None);
        Assert.True((flags[1, 0] ^ (Vec.Load(signs, 0) > 0)).None);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void Masks_combine_like_booleans(bool a, bool b)
    {
        Mask first = a;
        Mask second = b;

        AssertAll(a, first);
        AssertAll(a ^ b, first ^ second);
        AssertAll(a, Mask.Select(true, first, second));
        AssertAll(b, Mask.Select(false, first, second));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_unconnected_input_reads_its_fallback(bool fallback)
    {
        var single = FlagLane.Input("chain.isUp", fallback);
        var list = FlagLane.Inputs("venues.isUp?", fallback);
        list.Resize(1);
        single.Attach(Vec.MaxWidth);
        list[0].Attach(Vec.MaxWidth);

        AssertAll(fallback, single[0]);
        AssertAll(fallback, list[0][0]);
    }

    [Fact]
    public void A_flag_port_is_a_fraction_between_0_and_1()
    {
        var flags = BuiltInComponents.Catalog.Components.Values.SelectMany(kind => kind.Ports).Where(p => p.IsFlag);

        Assert.Equal([(Fraction.Info, 0.0, 1.0)], flags.Select(port => (port.Unit, port.Low, port.High)).Distinct());
    }

    [Fact]
    public void Every_built_in_flag_input_reads_only_flags()
    {
        var ports = BuiltInComponents.Catalog.Components.Values.SelectMany(kind => kind.Ports).ToArray();
        var readAsFlags = ports.Where(port => port.IsFlag && port.Kind == LaneKind.Input)
            .Select(port => port.Route!.Port).ToHashSet(StringComparer.Ordinal);
        var sources = ports.Where(port => port.Kind == LaneKind.Output && readAsFlags.Contains(port.Name));

        Assert.NotEmpty(sources);
        Assert.All(sources, port => Assert.True(port.IsFlag, $"{port.Property.DeclaringType}.{port.Name}"));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    [InlineData(2, true)]
    public void A_switch_is_on_while_at_least_one_shock_or_push_acts_on_it(int sources, bool expected)
    {
        var halted = Lane.StressInput<Fraction>(0);
        halted.Attach(Vec.MaxWidth);
        halted[0] = sources;

        AssertAll(expected, halted.IsOn(0));
    }

    private static void AssertAll(bool expected, Mask actual) => Assert.True(expected ? actual.All : actual.None);

    private static IEnumerable<long> Bits(double[] values) => values.Select(BitConverter.DoubleToInt64Bits);
}
