using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Tests.Engine.Cases;

public sealed class CaseRequestTests
{
    [Fact]
    public void Overrides_keep_their_order_and_their_bits_when_they_are_sent()
    {
        InputOverride[] overrides =
        [
            new("a", "fee", 0.1), new("b", "fee", 0.1), new("a", "cap", double.PositiveInfinity), new("b", "cap", 0.0),
            new("c", "cap", -0.0), new("b", "fee", 1 / 3.0), new("a", "fee", 1 / 3.0), new("a", "fee", 1 / 3.0),
        ];
        var json = new CaseRequest([1], Paths: 8) { Overrides = overrides }.ToJson();

        var received = CaseRequest.FromJson(json);

        Assert.Equal(overrides, received.Overrides);
        Assert.True(double.IsNegative(received.Overrides[4].Value));
        Assert.Equal(json, received.ToJson());
        Assert.Empty(CaseRequest.FromJson(new CaseRequest([], Paths: 8).ToJson()).Overrides);
    }

    [Fact]
    public void A_draw_for_three_thousand_instances_needs_less_than_100_KB()
    {
        var overrides =
            from input in Enumerable.Range(0, 16)
            from instance in Enumerable.Range(0, 3000)
            select new InputOverride($"pool-{instance}", $"input{input}", Math.Sqrt(input));

        Assert.InRange(new CaseRequest([], Paths: 8) { Overrides = [.. overrides] }.ToJson().Length, 0, 100_000);
    }
}
