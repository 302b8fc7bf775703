using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public class SuggestionTests
{
    private static readonly string[] Known = ["volatility", "spot", "drift", "challengeWindow", "fee"];

    [Theory]
    [InlineData("volatilty", "volatility")]
    [InlineData("challenge_window", "challengeWindow")]
    [InlineData("chalengeWidnow", "challengeWindow")]
    [InlineData("spto", "spot")]
    [InlineData("Fee", "fee")]
    [InlineData("fe", "fee")]
    public void A_mistyped_name_finds_the_known_one(string typed, string expected) =>
        Assert.Equal(expected, Suggestion.FindNearest(typed, Known));

    [Theory]
    [InlineData("")]
    [InlineData("x")]
    [InlineData("liquidity")]
    [InlineData("s")]
    public void A_dissimilar_name_gets_no_suggestion(string typed) =>
        Assert.Null(Suggestion.FindNearest(typed, Known));

    [Theory]
    [InlineData("collateral", "collateralUsd", false)]
    [InlineData("maintenance_margin_bps", "maintenanceMargin", false)]
    [InlineData("threshold%", "threshold", false)]
    [InlineData("amount_uds", "amount_usd", true)]
    [InlineData("colaterall_usd", "collateralUsd", true)]
    public void A_suggested_name_keeps_the_unit(string typed, string known, bool isSuggested) =>
        Assert.Equal(isSuggested ? known : null, Suggestion.FindNearest(typed, [known]));

    [Theory]
    [InlineData("%/d", "/d", false)]
    [InlineData("mo", "m", false)]
    [InlineData("USD/w", "USD/d", false)]
    [InlineData("kUSD", "USD", false)]
    [InlineData("USDm", "USD", false)]
    [InlineData("wei", "gwei", false)]
    [InlineData("usd/d", "USD/d", true)]
    [InlineData("blcks", "blocks", true)]
    public void A_suggested_unit_keeps_the_scale(string typed, string known, bool isSuggested) =>
        Assert.Equal(isSuggested, Suggestion.UnitText(typed, [known]).Length > 0);

    [Fact]
    public void A_name_that_is_a_suffix_is_preferred_to_one_with_several_edits() =>
        Assert.Equal("window", Suggestion.FindNearest("challengeWindow", ["challengeBond", "window", "fee"]));

    [Fact]
    public void The_first_of_equally_near_names_wins() =>
        Assert.Equal("abd", Suggestion.FindNearest("abc", ["abd", "abe"]));

    [Fact]
    public void A_very_long_name_is_not_compared() =>
        Assert.Null(Suggestion.FindNearest(new string('a', 65), [new string('a', 65)]));

    [Fact]
    public void The_hint_can_be_appended_to_a_message()
    {
        Assert.Equal(" (did you mean 'volatility'?)", Suggestion.Text("volatilty", Known));
        Assert.Equal("", Suggestion.Text("zzzzzz", Known));
    }

    [Theory]
    [InlineData("", "abc", 3)]
    [InlineData("kitten", "sitting", 3)]
    [InlineData("ab", "ba", 1)]
    [InlineData("ca", "abc", 3)]
    [InlineData("same", "same", 0)]
    public void Distance_counts_edits_and_swaps(string a, string b, int expected) =>
        Assert.Equal(expected, Suggestion.Distance(a, b));

    [Fact]
    public void Distance_is_symmetric_and_bounded() =>
        Gen.Select(Gen.String[Gen.Char['a', 'c'], 0, 8], Gen.String[Gen.Char['a', 'c'], 0, 8]).Sample((a, b) =>
        {
            var distance = Suggestion.Distance(a, b);
            Assert.Equal(distance, Suggestion.Distance(b, a));
            Assert.InRange(distance, Math.Abs(a.Length - b.Length), Math.Max(a.Length, b.Length));
            Assert.Equal(a == b, distance == 0);
        });
}
