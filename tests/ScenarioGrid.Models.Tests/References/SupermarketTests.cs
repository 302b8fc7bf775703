using ScenarioGrid.Models.Tests.Formulas.Queueing;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/queueing.txt.
/// </summary>
[Trait("Run", "Nightly")]
public class SupermarketTests
{
    [Fact]
    public void Mean_times_with_two_choices_equal_the_closed_form() => ReferenceCases.Check(
        "Q8", [.. new[] { 0.5, 0.7, 0.9, 0.95, 0.99 }.Select(load => Supermarket.MeanTime(load, 2))]);

    [Fact]
    public void Mean_times_with_three_choices_equal_the_closed_form() => ReferenceCases.Check(
        "Q9", [.. new[] { 0.5, 0.9, 0.99 }.Select(load => Supermarket.MeanTime(load, 3))]);

    [Fact]
    public void Shares_with_two_choices_equal_the_closed_form() => ReferenceCases.Check(
        "Q10", [.. Enumerable.Range(1, 6).Select(k => Supermarket.Tail(0.95, 2, k))]);

    [Fact]
    public void One_choice_matches_the_single_server_formula() => Gen.Double[0.01, 0.97].Sample(load =>
        Assert.Equal(SingleServer.MeanTime(load, 1), Supermarket.MeanTime(load, 1), 1e-9));

    // The simulations have 4e7 and 8e7 events. Their standard errors, estimated from thirty seeds of 2e7 events each,
    // are 0.00088 and 0.0030.
    [Fact]
    [Trait("Length", "Long")]
    public void A_hundred_servers_are_slightly_slower_than_the_mean_field_limit()
    {
        var halfLoad = ChoiceSimulation.MeanTime(servers: 100, choices: 2, load: 0.5, events: 40_000_000);
        var highLoad = ChoiceSimulation.MeanTime(servers: 100, choices: 2, load: 0.9, events: 80_000_000);
        ReferenceCases.Check("Q11", halfLoad);
        ReferenceCases.Check("Q11b", highLoad);
        Assert.True(highLoad > Supermarket.MeanTime(0.9, 2));
    }

    [Fact]
    public void The_mean_time_is_infinite_at_full_load() =>
        Assert.Equal(double.PositiveInfinity, Supermarket.MeanTime(1, 2));
}
