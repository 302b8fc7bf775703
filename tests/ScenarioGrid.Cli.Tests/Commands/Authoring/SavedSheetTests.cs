using System.Text;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>One book as spreadsheets save it. After a fall of 30 %, a borrower owes 1.55M USD against 1.4M USD.
/// </summary>
public sealed class SavedSheetTests : IDisposable
{
    private const string Answer = "$1.55M is liquidatable in 1 account, and debt above collateral is $150k";

    private const string Assets = "asset,PRICE,follows,ltv,threshold,bonus,borrowable\r\n"
        + "WETH,2000,ETH,0.8,0.83,0.05,TRUE\r\nWBTC,50000,BTC,0.7,0.75,0.05,false\r\n"
        + "USDC,1,USD,0.75,0.78,0.05,TRUE\r\n";

    private const string Positions = "account,asset,supplied,borrowed\r\n"
        + "M\u00fcller,WETH,1000,0\r\nM\u00fcller,USDC,0,1550000\r\nM\u00f6ller,WBTC,200,0\r\n";

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Neither_a_Turkish_locale_nor_the_name_of_the_folder_changes_a_figure()
    {
        var arguments = Save(Positions, Assets, Encoding.UTF8);

        using var child = CliProcess.StartWith(new() { ["LC_ALL"] = "tr_TR.UTF-8" }, arguments);

        ExpectAnswer(await child.WaitForExitAsync());
    }

    [Fact]
    public async Task Cleared_rows_hold_no_data() =>
        ExpectAnswer(await ConsoleRun.RunAsync(Save($"{Positions},,,\r\n,,,\r\n", Assets, Encoding.UTF8)));

    [Fact]
    public async Task Semicolons_and_decimal_commas_give_the_same_figures()
    {
        static string ToGerman(string text) => text.Replace(',', ';').Replace('.', ',');

        ExpectAnswer(await ConsoleRun.RunAsync(Save(ToGerman(Positions), ToGerman(Assets), Encoding.UTF8)));
    }

    [Fact]
    public async Task A_code_page_is_refused_instead_of_merging_two_accounts()
    {
        var ended = await ConsoleRun.RunAsync(Save(Positions, Assets, Encoding.Latin1));

        Assert.Contains("CSV UTF-8", ended.Expect(ExitCode.Usage).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_book_that_Excel_still_has_open_is_read()
    {
        var arguments = Save(Positions, Assets, Encoding.UTF8);

        using var excel = File.Open(arguments[1], FileMode.Open, FileAccess.ReadWrite, FileShare.Read);

        ExpectAnswer(await ConsoleRun.RunAsync(arguments));
    }

    private static void ExpectAnswer(CliResult ended) =>
        Assert.Contains(Answer, ended.Expect(ExitCode.Ok).Out.Replace('\n', ' '), StringComparison.Ordinal);

    /// <summary>Saves both files, and returns the command that reads them.</summary>
    private string[] Save(string positions, string assets, Encoding encoding)
    {
        var folder = Directory.CreateDirectory(_folder["I\u015f\u0131k O'Neil \u98a8\u96aa"]).FullName;
        var positionFile = Path.Combine(folder, "positions.csv");
        var assetFile = Path.Combine(folder, "assets.csv");
        File.WriteAllText(positionFile, positions, encoding);
        File.WriteAllText(assetFile, assets, encoding);
        return ["exposure", positionFile, "--assets", assetFile, "--shock", "ETH=-30%"];
    }
}
