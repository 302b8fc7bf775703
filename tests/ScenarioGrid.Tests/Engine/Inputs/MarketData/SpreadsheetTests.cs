using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

public sealed class SpreadsheetTests : IDisposable
{
    private const string Assets = "asset;price;threshold;bonus;follows\r\nWETH;2.000,00;83,5%;0,05;ETH\r\n"
        + "USDC;1;0,78;0,05;USD\r\n";

    private const string Positions = "account;asset;supplied;borrowed\r\nMax;WETH;1000,5;0\r\n"
        + "M\u00fcller;WETH;1.000;0\r\nM\u00f6ller;WETH;2,5;0\r\nM\u00fcller;USDC;0;1.550.000\r\n";

    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;
    private readonly DiagnosticBag _problems = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_German_book_with_cleared_rows_keeps_its_accounts_and_amounts()
    {
        var book = ReadBook($";;;\r\n{Positions};;;\r\n\"\"; ;;\r\n", Encoding.UTF8)!;

        Assert.Equal(["Max", "M\u00fcller", "M\u00f6ller"], book.Accounts.Select(account => account.Id));
        Assert.Equal([new Holding(0, 1000, 0, null, null), new Holding(1, 0, 1_550_000, null, null)],
            book.Accounts[1].Holdings);
        Assert.Equal(2000, book.Assets[0].Price);
    }

    [Fact]
    public void A_book_in_a_code_page_gives_one_error_at_the_first_line_that_is_not_UTF_8()
    {
        Assert.Null(ReadBook(Positions, Encoding.Latin1));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(3, error.Line);
        Assert.Contains("CSV UTF-8", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void UTF_16_without_a_byte_order_mark_is_named_as_the_cause()
    {
        Assert.Null(ReadBook(Positions, new UnicodeEncoding(bigEndian: false, byteOrderMark: false)));

        Assert.Contains("UTF-16", Assert.Single(_problems.Sorted()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_name_of_an_account_does_not_settle_the_decimal_mark()
    {
        Assert.Null(ReadBook("account;asset;supplied;borrowed\n1001.01;WETH;1,250;0", Encoding.UTF8));
        Assert.Equal("NOT_A_NUMBER", Assert.Single(_problems.Sorted()).Code);
    }

    [Fact]
    public void A_price_file_in_a_code_page_is_refused()
    {
        var path = Write("p.csv", "date;close\n20230101;\u00a31\n20230102;\u00a32\n20230103;\u00a33", Encoding.Latin1);

        var error = Assert.Throws<PriceFileException>(() => PriceFile.Read(path, new()));

        Assert.Contains("line 2 is not valid UTF-8", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1,234;0,5", 1.234)]
    [InlineData("1.234;0,5", 1234.0)]
    [InlineData("1,234;0.5", 1234.0)]
    [InlineData("1.234;0.5", 1.234)]
    [InlineData("-1.234,5;7", -1234.5)]
    [InlineData("1,5E+06;7", 1_500_000.0)]
    [InlineData("1 234;7", 1234.0)]
    [InlineData("\"0,5\",7", 0.5)]
    [InlineData("1.234,\"0,5\"", 1234.0)]
    [InlineData("1.234,7", 1.234)]
    [InlineData("1,234;7", null)]
    [InlineData("1.234;7", null)]
    [InlineData("\"1,234\",7", null)]
    [InlineData("0,5;0.5", null)]
    [InlineData("\"0,5\",0.5", null)]
    [InlineData("\"+1,250\",7", null)]
    [InlineData("+1.250,7", 1.25)]
    [InlineData("$5;7", null)]
    [InlineData("1,5e999;7", null)]
    public void A_mark_is_read_only_if_the_file_settles_its_meaning(string row, double? expected)
    {
        FileColumn[] columns = [new("a"), new("b")];
        var header = row.Contains(';', StringComparison.Ordinal) ? "a;b" : "a,b";
        using var file = ColumnFile.Open(Write("n.csv", $"{header}\n{row}", Encoding.UTF8), "n", columns, _problems)!;

        Assert.True(file.Read());
        Assert.Equal(expected, file.Number(columns[0]));
        Assert.Equal(expected is null, file.HasErrors);
    }

    private PositionBook? ReadBook(string positions, Encoding encoding) => PositionFiles.Read(
        Write("p.csv", positions, encoding), Write("a.csv", Assets, encoding), new(), _problems, "p.csv", "a.csv");

    private string Write(string name, string text, Encoding encoding)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text, encoding);
        return path;
    }
}
