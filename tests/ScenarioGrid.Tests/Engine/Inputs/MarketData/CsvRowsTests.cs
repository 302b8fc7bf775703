using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

public sealed class CsvRowsTests : IDisposable
{
    private const string Bars = "2024-01-01,101,100,102,99\n2024-01-02,103,101,104,100\n2024-01-03,102,103,104,101\n";
    private const string Assets = "asset,price,threshold,bonus,follows\nWETH,2000,0.83,0.05,ETH\nUSDC,1,0,0,USD\n";

    private static readonly FileColumn A = new("a");
    private static readonly FileColumn B = new("b");

    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;
    private readonly DiagnosticBag _problems = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Random_tables_are_read_back_unchanged_with_their_line_numbers()
    {
        var piece = Gen.OneOf("a", "7", " ", "\"", ",", ";", "\t", "|", "\n", "\r\n", "#", "\u20ae", "\U0001F600");
        var cell = piece.Array[0, 6].Select(pieces => string.Concat(pieces).Trim());
        var table = Gen.Int[2, 5].SelectMany(width => cell.Array[width].Where(row => row[^1] != "").Array[1, 30]);
        var layout = Gen.Select(Gen.Char[",;\t|"], Gen.OneOf("\n", "\r\n", "\r"), Gen.Bool);
        var encodings = Gen.OneOf<Encoding>(new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode);
        var random = new PCG(stream: 1, seed: 116);
        for (var sample = 0; sample < 500; sample++)
        {
            var (rows, style, encoding) = Gen.Select(table, layout, encodings).Generate(random, null, out _);
            var (delimiter, ending, quotesAll) = style;
            string Format(string text) => quotesAll || text.AsSpan().ContainsAny("\",;\t|\n") || text is ['#', ..]
                ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
                : text;
            var lines = Array.ConvertAll(rows, row => string.Join(delimiter, row.Select(Format)) + ending);
            using var stream = new MemoryStream([.. encoding.Preamble, .. encoding.GetBytes(string.Concat(lines))]);

            var read = new CsvRows("t.csv", stream).ReadRows().ToList();

            Assert.Equal(rows, read.Select(row => row.ToArray()));
            var heights = Array.ConvertAll(lines, line => line.ReplaceLineEndings("\n").Count(c => c == '\n'));
            Assert.Equal(heights.Select((_, row) => 1 + heights[..row].Sum()), read.Select(row => row.Number));
        }
    }

    [Theory]
    [InlineData("a,b\n1,5\" pipe\n2,6\" pipe\n3,x\n")]
    [InlineData("a,b\n1,\"open\n2,x\n")]
    [InlineData("a,b\n1,\"open\n2,\"open\n3,x\n")]
    public void Stray_quotation_marks_never_join_rows(string text)
    {
        using var file = ColumnFile.Open(Write(text), "t.csv", [A, B], _problems)!;

        Assert.False(file.Read());
        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(2, error.Line);
        Assert.Contains("quotation mark", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(CsvRows.MaxRowLength)]
    [InlineData(20_000_000)]
    public void A_row_beyond_the_limit_is_refused_with_its_line(int length)
    {
        using var file = ColumnFile.Open(Write($"a,b\n1,2\n3,{new string('x', length)}\n"), "t", [A, B], _problems)!;

        Assert.True(file.Read());
        Assert.False(file.Read());
        Assert.Equal(3, Assert.Single(_problems.Sorted()).Line);
    }

    [Fact]
    public void An_invalid_byte_is_located_far_into_a_file_with_a_byte_order_mark()
    {
        var path = Write("\ufeffa,b\r\n" + string.Concat(Enumerable.Repeat("1,2\r\n", 50_000)));
        File.AppendAllBytes(path, [0xfc, .. ",2\r\n"u8]);

        using var file = ColumnFile.Open(path, "t.csv", [A, B], _problems)!;
        while (file.Read())
        {
            Assert.Equal(2, file.Number(B));
        }

        Assert.Equal(50_002, Assert.Single(_problems.Sorted()).Line);
    }

    [Theory]
    [InlineData("# date,close,open,high,low\n")]
    [InlineData("# Exported: 2024-02-10\n# Daily bars\ndate,close,open,high,low\n")]
    [InlineData("sep=,\nhttps://example.com,,,,\ndate,close,open,high,low\n")]
    [InlineData("\"the\ndate\",close,open,high,low\n")]
    public void A_header_is_never_taken_for_a_comment(string head)
    {
        var bars = PriceFile.Read(Write(head + Bars), new()).Rows;

        Assert.Equal([101, 103, 102], bars.Select(bar => bar.Close));
    }

    [Theory]
    [InlineData("#,account,asset,supplied,borrowed\n1,", "2,")]
    [InlineData("# account,asset,supplied,borrowed\n", "")]
    [InlineData("https link (x://),account,asset,supplied,borrowed\n\"a,\nb\",", ",")]
    public void A_book_keeps_its_header_and_the_name_of_an_account(string head, string secondStart)
    {
        const string Account = "\"The \"\"Big\"\" Fund, Inc.\"";
        var positions = Write($"{head}{Account},WETH,1000,0\n{secondStart}{Account},USDC,0,1500000\n");

        var book = PositionFiles.Read(positions, Write(Assets), new(), _problems)!;

        Assert.Equal("The \"Big\" Fund, Inc.", Assert.Single(book.Accounts).Id);
        Assert.Equal(1_500_000, book.Accounts[0].Holdings[1].Borrowed);
    }

    [Theory]
    [InlineData("1,2\n# a note\n3,4\n# the end, at last, today\n", new[] { 2.0, 4 })]
    [InlineData("1,2\n# 5,6\n#,\n3,4\n", new[] { 2.0, 4 })]
    [InlineData("#1,2\n# a note\n#3,4\n", new[] { 2.0, 4 })]
    [InlineData("1,2\n\"# 5\",6\n\"#3\",4\n", new[] { 2.0, 6, 4 })]
    public void A_comment_below_the_header_is_skipped_but_an_id_is_not(string rows, double[] expected)
    {
        var values = Read(Write($"a,b\n{rows}"), B, (file, column) => file.Number(column));

        Assert.Equal(expected, values.Select(value => value!.Value));
        Assert.False(_problems.HasErrors);
    }

    [Theory]
    [InlineData("1,2\n#3,4\n5,6\n", 3), InlineData("#1,2\n3,4\n", 2)]
    public void A_row_that_may_have_been_commented_out_is_never_read_as_data(string rows, int line)
    {
        Read(Write($"a,b\n{rows}"), B, (file, column) => file.Number(column));

        Assert.True(_problems.HasErrors);
        Assert.Equal(line, _problems.Sorted().Single(p => p.Message.Contains('#', StringComparison.Ordinal)).Line);
    }

    [Theory]
    [InlineData("Report,,,,\n")]
    [InlineData("Report,,,,\nby Ann,,,,\n,,,,\n")]
    [InlineData("# Exported on Monday, 4 March\n")]
    [InlineData("Report; final\n")]
    [InlineData("# ETH-USD, daily\nDate,2024-01-04\nTicker,ETH\n")]
    [InlineData(",Prices,,,\n")]
    [InlineData("# 1,2,3,4,5\n")]
    public void A_title_above_the_header_changes_nothing(string title)
    {
        var path = Write($"{title}date,close,open,high,low\n{Bars}");

        var bars = PriceFile.Read(path, new()).Rows;

        Assert.Equal([101, 103, 102], bars.Select(bar => bar.Close));
        Assert.Equal([101, 103, 102], Read(path, new FileColumn("close"), (file, column) => file.Number(column)));
        Assert.False(_problems.HasErrors);
    }

    [Fact]
    public void A_misspelt_header_below_a_title_is_reported_in_its_own_line()
    {
        Assert.Null(ColumnFile.Open(Write("Report, final\na,c\n1,2\n"), "t.csv", [A, B], _problems));

        var error = Assert.Single(_problems.Sorted());
        Assert.Equal((2, "MISSING_COLUMN"), (error.Line, error.Code));
    }

    [Fact]
    public void Data_above_the_header_is_not_dropped()
    {
        var path = Write($"2023-12-31,100,100,101,99\ndate,close,open,high,low\n{Bars}");

        var error = Assert.Throws<PriceFileException>(() => PriceFile.Read(path, new()));

        Assert.Equal(1, error.Line);
        Assert.Null(ColumnFile.Open(path, "t.csv", [new("close")], _problems));
        Assert.Equal(1, Assert.Single(_problems.Sorted()).Line);
    }

    [Fact]
    public void A_header_with_other_names_is_not_taken_for_a_title() => Assert.Throws<PriceFileException>(
        () => PriceFile.Read(Write("when,volume\n2024-01-01,5\n2024-01-02,6\n2024-01-03,7\n2024-01-04,8\n"), new()));

    [Theory]
    [InlineData("3/1/2024 9:12", "3/25/2024 18:45")]
    [InlineData("01/03/2024 09:12", "25/03/2024 18:45")]
    [InlineData("01.03.2024 09:12", "25.03.2024 18:45")]
    [InlineData("2024/03/01 09:12", "2024/03/25 18:45")]
    [InlineData("1 Mar 2024 9:12 AM", "25 Mar 2024 6:45 PM")]
    [InlineData("01-Mar-24 9:12", "25-Mar-24 18:45")]
    [InlineData("2024-03-01T09:12Z", "3/25/24 18:45")]
    [InlineData("1709284320", "2024-03-25T19:45+01:00")]
    public void A_column_of_times_has_any_format_of_price_files(string first, string second)
    {
        var times = Read(Write($"a,b\n{first},1\n{second},2\n"), A, (file, column) => file.Time(column));

        Assert.Equal([1_709_284_320, 1_711_392_300], times);
    }

    [Theory]
    [InlineData("3/1/2024,1\n3/2/2024,1\n3/4/2024,1", 2)]
    [InlineData("noon,1\n3/2/2024,1\n3/25/2024,1", 2)]
    [InlineData("3/2/2024,1\n3/25/2024,1\n26/3/2024,1", 4)]
    public void Ambiguous_dates_or_one_wrong_date_are_one_error(string rows, int line)
    {
        Read(Write($"a,b\n{rows}\n"), A, (file, column) => file.Time(column));

        var error = Assert.Single(_problems.Sorted(), problem => problem.Code != "UNKNOWN_COLUMN");
        Assert.Equal((line, "TIME_FORMAT"), (error.Line, error.Code));
    }

    [Fact]
    public void An_empty_price_is_named_as_the_cause()
    {
        var path = Write($"date,close,open,high,low\n{Bars}2024-01-04,102,,104,101\n");

        var error = Assert.Throws<PriceFileException>(() => PriceFile.Read(path, new()));

        Assert.Contains("line 5: the price in column 3 is empty", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("45334", true), InlineData("45334,5", true), InlineData("soon", false)]
    public void A_spreadsheets_number_of_a_day_is_refused_with_that_cause(string time, bool isDayNumber)
    {
        var path = Write($"time;close\n{time};2000\n{time};2010\n{time};2020\n");

        var error = Assert.Throws<PriceFileException>(() => PriceFile.Read(path, new()));

        Assert.Equal(isDayNumber, error.Message.Contains("number of a day", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("1.70925E+12", true)]
    [InlineData("1,70925E+12", true)]
    [InlineData("1.7e+09", true)]
    [InlineData("1.709251260000000000e+09", false)]
    [InlineData("1709251260000", false)]
    public void A_time_that_a_spreadsheet_has_rounded_is_refused_with_that_cause(string time, bool isRounded)
    {
        var path = Write($"time;amount_usd\n{time};50000\n1709337660;50000\n1709424060;50000\n");

        var record = TransferReader.Read(path, _problems);
        var error = Record.Exception(() => PriceFile.Read(path, new() { Close = "amount_usd" }));

        Assert.Equal(isRounded, record is null);
        Assert.Equal(isRounded, _problems.ToString().Contains("rounded", StringComparison.Ordinal));
        Assert.Equal(isRounded ? true : null, error?.Message.Contains("rounded", StringComparison.Ordinal));
    }

    [Fact]
    public void A_list_may_have_one_column_or_quoted_notes()
    {
        Assert.Equal([(2, "x"), (4, "y")], ListFile.Read(Write("# one; two\nx\n\n\"y\"\n")));
        Assert.Equal([(1, "x"), (3, "y")], ListFile.Read(Write("x,\"a \"\"b\"\",\nc\"\ny,d\n")));
    }

    private List<double?> Read(string path, FileColumn column, Func<ColumnFile, FileColumn, double?> readCell)
    {
        using var file = ColumnFile.Open(path, "t.csv", [column], _problems)!;
        List<double?> values = [];
        while (file.Read())
        {
            values.Add(readCell(file, column));
        }

        return values;
    }

    private string Write(string text)
    {
        var path = Path.Combine(_folder, $"{Directory.GetFiles(_folder).Length}.csv");
        File.WriteAllText(path, text);
        return path;
    }
}
