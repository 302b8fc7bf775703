using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>Accounts with positions of 1,000 USD, and an initial margin of 100 USD today.</summary>
public class OpeningEquityTests
{
    [Theory]
    [InlineData(300, 50, 150)] // It keeps three times its margin.
    [InlineData(300, 200, 300)] // It already meets the higher margin.
    [InlineData(120, 200, 200)] // It adds what it lacks.
    [InlineData(80, 200, 160)] // It stays a fifth below its margin.
    [InlineData(-10, 200, -10)] // A bankrupt account adds nothing.
    public void An_adapting_trader_uses_a_lower_margin_and_meets_a_higher_one(
        double equity, double margin, double expected)
    {
        OpeningEquity.Account[] accounts = [new(equity, 1000, MarginToday: 100, margin)];

        Assert.Equal([expected], OpeningEquity.Compute(accounts, new() { TradersAdapt = true }));
        Assert.Equal([equity], OpeningEquity.Compute(accounts, new()));
    }

    [Theory]
    [InlineData(0, 100)]
    [InlineData(0.2, 200)]
    [InlineData(0.5, 300)]
    public void Only_the_largest_account_of_each_side_withdraws(double withdrawalMargin, double kept)
    {
        OpeningEquity.Account[] accounts =
        [
            new(300, 500, 50, 50) { LossInFall = 250 },
            new(300, 1000, 100, 100) { LossInFall = 500 },
            new(300, 1000, 100, 100) { LossInRally = 500 },
            new(300, 5000, 200, 200) { LossInFall = 200 }, // A buyer of calls has the most margin, and cannot default.
        ];

        var equities = OpeningEquity.Compute(
            accounts, new() { WithdrawingAccounts = new(1), WithdrawalMargin = new(withdrawalMargin) });

        Assert.Equal([300, kept, kept, 300], equities);
    }
}
