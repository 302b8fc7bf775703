using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

[Trait("Covers", "EveryKind")]
public class PriceCheckTests
{
    [Theory]
    [InlineData(Quantity.None, 60, 1e9, 1, true)]
    [InlineData(Quantity.None, 60, 0, 0, false)]
    [InlineData(3600, 60, 3600, 1, true)]
    [InlineData(3600, 60, 3660, 1, false)]
    [InlineData(3600, 14_400, 3600, 1, true)]
    [InlineData(3600, 14_400, 3660, 1, false)]
    public void A_valid_price_is_accepted_up_to_the_maximum_age_at_any_tick(
        double maxPriceAge, double tickSeconds, double age, double isValid, bool expected)
    {
        var check = new PriceCheck(new() { MaxPriceAge = new(maxPriceAge) });
        var harness = check.CreateHarness(tickSeconds).Set(check.OracleAge, age).Set(check.OracleIsValid, isValid);

        check.Update(harness.Tick, 0);

        Assert.Equal(expected, check.IsAccepted(0).All);
    }

    [Fact]
    public void Every_kind_that_reads_an_oracle_price_has_its_own_check_and_no_limit_by_default()
    {
        var consumers = BuiltInComponents.Catalog.Components.Values
            .Where(kind => kind.Ports.Any(port => port.Route?.ToString() == "oracle.price"))
            .ToArray();

        Assert.NotEmpty(consumers);
        Assert.All(consumers, kind =>
        {
            Assert.Contains(typeof(PriceCheck), kind.Parts);
            Assert.Equal(Quantity.None, kind.Parameters[kind.IndexOf("maxPriceAge")].Default);
            Assert.DoesNotContain(kind.Ports, port => port.Route?.Port == "isFresh");
        });
    }
}
