using System.Reflection;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Reuse;

public sealed class FingerprintTests
{
    private const BindingFlags Own =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    [Fact]
    public void Different_objects_have_different_fingerprints_and_equal_ones_the_same()
    {
        static object[] Create() =>
        [
            new Derived(null, null), new Derived(0.0, null), new Derived(-0.0, null), new Derived(null, 0.0),
            new Derived(0, null), new Derived(0L, null), new Derived(0f, null), new Derived(1e-9f, null),
            new Derived("ab", "c"), new Derived("a", "bc"), new Derived(typeof(int), null),
            new Derived(typeof(long), null), new Derived(LaneKind.Input, null), new Derived(LaneKind.Output, null),
            new List<int[]> { new[] { 1, 2 }, new[] { 3 } }, new List<int[]> { new[] { 1 }, new[] { 2, 3 } },
            new Dictionary<string, int> { ["a"] = 1 }, new Dictionary<string, int> { ["b"] = 1 },
            Enumerable.Range(0, 2).ToLookup(_ => "a"), Enumerable.Range(0, 2).ToLookup(_ => "b"),
            new Lazy<int>(() => 1), new Lazy<int>(() => 2),
            new PriceSeries(60, [0.1, 0.2], null, null), new PriceSeries(60, [0.2, 0.1], null, null),
            new Derived(1, new double[20_000]), new Derived(2, new double[20_000]),
        ];

        var fingerprints = Create().Select(Fingerprint.Compute).ToList();

        Assert.Distinct(fingerprints);
        Assert.Equal(fingerprints, Create().Select(Fingerprint.Compute));
    }

    [Fact]
    public void A_function_or_a_cycle_has_no_fingerprint()
    {
        var cycle = new List<object>();
        cycle.Add(cycle);

        Assert.Throws<NotSupportedException>(() => Fingerprint.Compute(cycle));
        Assert.Throws<NotSupportedException>(() => Fingerprint.Compute(new Derived(() => 1, null)));
    }

    [Fact]
    public void Every_kind_has_a_fingerprint_of_its_own()
    {
        var catalog = BuiltInComponents.Catalog;

        Assert.Distinct(catalog.Components.Values.Concat(catalog.Shocks.Values).Select(Fingerprint.Compute));
    }

    [Fact]
    public void Only_reviewed_caches_stay_out_of_fingerprints()
    {
        Type[] anchors = [typeof(Component), typeof(Fingerprint), typeof(BuiltInComponents)];
        var omitted = anchors.SelectMany(anchor => anchor.Assembly.GetTypes())
            .SelectMany(type => type.GetFields(Own).Except(Fingerprint.ListFields(type)))
            .Select(field => $"{field.DeclaringType!.Name}.{field.Name}");

        string[] caches =
        [
            "ParameterRecords._create", "ParameterRecords._createConstrained", "ParameterRecords._createDataDependent",
            "ParameterRecords._createRecord", "PriceSeries._logGrowthByScale", "PropertyGetters.<All>k__BackingField",
        ];
        Assert.Equal(caches, omitted.Order(StringComparer.Ordinal));
    }

    /// <remarks>A simulation does not see any other option, so one that it needs must be added to its input.</remarks>
    [Fact]
    public void Every_option_of_a_plan_is_simulated_or_is_known_to_have_no_effect_on_paths()
    {
        var options = typeof(ScenarioPlan).GetProperties(Own).Where(option => option.CanWrite).Select(o => o.Name);
        string[] withoutEffect =
        [
            "MeasuresOnlyCriteria", "KeepsPathValues", "OmitsEstimates", "Probed", "TracedCase", "NamedCase",
            "HasProvisionalGrid", "Retest", "ValuesFrom", "ValueColumns", "LossHorizon", "CheckedCell", "ShorterCase",
        ];

        Assert.Empty(options.Except(withoutEffect).Except(typeof(SimulationInput).GetProperties().Select(p => p.Name)));
    }

    private class Base(object? first)
    {
        public override string ToString() => $"{first}";
    }

    private sealed class Derived(object? first, object? second) : Base(first)
    {
        public override string ToString() => $"{base.ToString()} {second}";
    }
}
