using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Yaml;

public class CanonicalTextTests
{
    private const string Text = "version: 1\npaths: 8\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n";

    [Theory]
    [InlineData("# why\nversion: 1\npaths: 8 # few\n\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n")]
    [InlineData("{version: 1, paths: '8', sweep: {a.x: [1, 2], b.y: [3]}}")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x:\n    - 1\n    - \"2\"\n  b.y: [3]\n")]
    public void Comments_and_the_way_of_writing_change_nothing(string other) =>
        Assert.Equal(CanonicalText.Of(Text), CanonicalText.Of(other));

    [Theory]
    [InlineData("version: 1\npaths: 9\nsweep:\n  a.x: [1, 2]\n  b.y: [3]\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  b.y: [3]\n  a.x: [1, 2]\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x: [1, 2]\n  b.y: 3\n")]
    [InlineData("version: 1\npaths: 8\nsweep:\n  a.x: ['1, 2']\n  b.y: [3]\n")]
    public void Values_their_shape_and_the_order_of_the_sweep_do(string other) =>
        Assert.NotEqual(CanonicalText.Of(Text), CanonicalText.Of(other));

    [Fact]
    public void What_cannot_be_read_stands_for_itself() => Assert.Equal("a: [", CanonicalText.Of("a: ["));
}
