using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Importing;

/// <summary>The arguments of <c>import</c>. ScenarioGrid.Import.Tests covers the imports themselves.</summary>
public sealed class ImportCommandTests
{
    private const string Pool = "0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4E2";
    private const string Key = "5ecre7key1234";

    [Theory]
    [InlineData("import", $"https://node.invalid/{Key}")]
    [InlineData("import", "aave-v3", $"https://node.invalid/{Key}")]
    [InlineData("import", "aave-v3", Pool, "--rpc", $"https://node.invalid/{Key}")]
    [InlineData("import", "aave-v3", Pool, $"--rpc=wss://node.invalid/{Key}")]
    [InlineData("import", "aave-v3", Key)]
    public async Task An_endpoint_among_the_arguments_is_rejected_and_not_repeated(params string[] arguments)
    {
        var result = (await ConsoleRun.RunAsync(arguments)).Expect(ExitCode.Usage);

        Assert.DoesNotContain(Key, result.Out + result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--block", "-1")]
    [InlineData("--block", "pending")]
    [InlineData("--from-block", "-1")]
    [InlineData("--log-range", "0")]
    [InlineData("--quote-price", "NaN")]
    [InlineData("--follows", "WETH")]
    [InlineData("--venue", "WETH=0x12")]
    [InlineData("--borrowers", "no-such-file")]
    [InlineData("--request-timeout", "0")]
    public async Task An_invalid_option_is_named_before_the_node_is_contacted(string option, string value)
    {
        var result = await ConsoleRun.RunAsync("import", "aave-v3", Pool, option, value);

        Assert.Contains(option, result.Expect(ExitCode.Usage).ErrorLines[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_with_files_is_not_overwritten()
    {
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["campaign.yaml"], "mine");

        var result = await ConsoleRun.RunAsync("import", "aave-v3", Pool, "--dir", folder.Path);

        Assert.Contains("--dir", result.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(folder["campaign.yaml"]));
    }
}
