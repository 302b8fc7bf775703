using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Tests.Connection;

public class ClusterAddressTests
{
    [Theory]
    [InlineData("http://127.0.0.1:8080", "http://127.0.0.1:8080")]
    [InlineData("https://grid.example.org", "https://grid.example.org")]
    [InlineData("http://a:1, http://b:2", "http://a:1,http://b:2")]
    [InlineData("redis://store", "redis://store:6379/scenariogrid")]
    [InlineData("rediss://store:7000/prod", "rediss://store:7000/prod")]
    public void Valid_addresses_are_parsed(
        string text, string shown) => Assert.Equal(shown, ClusterAddress.Parse(text).Text);

    [Theory]
    [InlineData("grid.example.org")]
    [InlineData("ftp://grid")]
    [InlineData("http://a:1,redis://b")]
    [InlineData("redis://a,redis://b")]
    [InlineData("redis://a/b/c")]
    [InlineData("http://a/path")]
    [InlineData("")]
    public void The_error_for_an_invalid_address_lists_the_valid_forms(string text)
    {
        var error = Assert.Throws<ClusterConnectionException>(() => ClusterAddress.Parse(text));
        Assert.Equal(ExitCode.Usage, ExitCode.FromFailure(error.Failure));
        Assert.Contains("http(s)://host:port, redis://host:port[/clusterId]", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_password_in_an_address_is_rejected_and_not_printed() => Assert.DoesNotContain("hush",
        Assert.Throws<ClusterConnectionException>(() => ClusterAddress.Parse("redis://user:hush@store")).Message,
        StringComparison.Ordinal);
}
