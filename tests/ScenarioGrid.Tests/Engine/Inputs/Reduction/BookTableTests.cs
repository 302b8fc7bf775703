using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.Reduction;

namespace ScenarioGrid.Tests.Engine.Inputs.Reduction;

public class BookTableTests
{
    private static readonly ReducedBook Original = ReducedBook.Create(SampleBook.Create(30, seed: 2), rows: 8);
    private static readonly byte[] Bytes = BookTable.Encode(Original).Bytes.ToArray();

    [Fact]
    public void Decoding_restores_every_number_exactly()
    {
        var decoded = BookTable.Decode(new Table(Bytes));

        Assert.Equal(Original with { Book = decoded.Book }, decoded);
        Assert.Equal(Original.Book.Assets, decoded.Book.Assets);
        Assert.Equal(
            Original.Book.Accounts.Select(a => (a.Id, a.Count)), decoded.Book.Accounts.Select(a => (a.Id, a.Count)));
        Assert.Equal(Original.Book.Accounts.Select(a => a.Holdings), decoded.Book.Accounts.Select(a => a.Holdings));
    }

    [Fact]
    public void A_truncated_or_extended_table_is_rejected()
    {
        var damaged = Enumerable.Range(1, Bytes.Length - 1).Select(length => Bytes[..length]).Append([.. Bytes, 0]);

        Assert.All(damaged, bytes => Assert.Throws<TableException>(() => BookTable.Decode(new Table(bytes))));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(0x01)]
    [InlineData(0x40)]
    [InlineData(0x80)]
    public void A_changed_byte_is_rejected_or_gives_a_book_with_finite_figures(int mask)
    {
        var rejected = 0;
        for (var index = 0; index < Bytes.Length; index++)
        {
            var bytes = Bytes.ToArray();
            bytes[index] ^= (byte)mask;
            try
            {
                var book = BookTable.Decode(new Table(bytes));
                Assert.Equal(bytes, BookTable.Encode(book).Bytes.ToArray());
                Assert.All(BookSummary.Create(book).Figures, figure => Assert.InRange(figure.Value, 0, 1e130));
            }
            catch (TableException)
            {
                rejected++;
            }
        }

        Assert.InRange(rejected, 100, Bytes.Length);
    }
}
