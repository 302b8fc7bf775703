using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// The transfer of a campaign's data tables, such as price histories, between a client and a grid. Tables are sent in
/// chunks and verified by their hash.
/// </summary>
public static class TableTransfer
{
    private const int MaxAttempts = 3;

    /// <summary>Uploads the tables that the grid does not have yet, then submits their campaign.</summary>
    /// <param name="service">The grid.</param>
    /// <param name="submission">The campaign.</param>
    /// <param name="tables">The tables that the campaign refers to.</param>
    /// <param name="caller">The owner.</param>
    /// <exception cref="GridException">INVALID, CONFLICT, BUSY, FORBIDDEN, TABLE_MISSING, TABLE_DAMAGED.</exception>
    public static async Task<SubmitResponse> SubmitAsync(
        ICampaignService service, CampaignSubmission submission, TableSet tables, Caller caller)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                foreach (var table in tables.All)
                {
                    await UploadAsync(service, table, caller);
                }

                return await service.SubmitAsync(submission, caller);
            }
            catch (GridException e)
                when (e.Code == GridErrorCode.TableMissing && tables.All.Count > 0 && attempt < MaxAttempts)
            {
                // Another campaign with the same table was removed between the upload and the submission.
            }
        }
    }

    /// <summary>Downloads and verifies tables.</summary>
    /// <param name="service">The grid.</param>
    /// <param name="hashes">The tables' hashes.</param>
    /// <param name="campaign">The ID of a campaign that refers to them, or null for the caller's own tables.</param>
    /// <param name="caller">The user who reads.</param>
    /// <exception cref="GridException">UNKNOWN_CAMPAIGN, TABLE_MISSING, TABLE_DAMAGED, INVALID.</exception>
    public static Task<TableSet> DownloadAsync(
        ICampaignService service, IReadOnlyList<string> hashes, string? campaign, Caller caller) =>
        AssembleAsync(hashes, (hash, offset) => service.ReadTableAsync(hash, offset, campaign, caller));

    /// <summary>Joins chunks into tables. It checks sizes before it allocates memory, and hashes afterwards.</summary>
    public static async Task<TableSet> AssembleAsync(
        IReadOnlyList<string> hashes, Func<string, int, Task<TableChunk>> readChunk)
    {
        var tables = new List<Table>();
        var totalBytes = 0L;
        try
        {
            foreach (var hash in hashes)
            {
                var first = await readChunk(hash, 0);
                totalBytes += first.Length;
                TableSet.CheckSize(totalBytes);
                tables.Add(await CompleteAsync(hash, first, readChunk));
            }

            return new TableSet(tables);
        }
        catch (TableException e)
        {
            throw new GridException(GridErrorCode.Invalid, e.Message);
        }
    }

    /// <summary>Creates the error for a stored table that does not match its hash.</summary>
    public static GridException Mismatch(string hash) => new(GridErrorCode.TableDamaged,
        $"the cluster's copy of table {hash} does not match its hash; remove the campaigns that use it and submit "
        + "them again");

    private static Task UploadAsync(ICampaignService service, Table table, Caller caller) =>
        UploadAsync(table, chunk => service.WriteTableAsync(chunk, caller));

    /// <summary>Writes the chunks of a table that the receiver does not have yet.</summary>
    /// <param name="table">The table.</param>
    /// <param name="writeChunk">Stores a chunk and returns the offset of the next one.</param>
    public static async Task UploadAsync(Table table, Func<TableChunk, Task<int>> writeChunk)
    {
        var length = table.Bytes.Length;
        var stored = await writeChunk(new TableChunk(table.Hash, length, 0, []));
        while (stored < length)
        {
            var bytes = table.Bytes.Slice(stored, Math.Min(TableChunk.MaxBytes, length - stored)).ToArray();
            var next = await writeChunk(new TableChunk(table.Hash, length, stored, bytes));
            stored = next > stored
                ? next
                : throw new GridException(
                    GridErrorCode.TableMissing, $"table {table.Hash} was deleted during its upload");
        }
    }

    private static async Task<Table> CompleteAsync(
        string hash, TableChunk first, Func<string, int, Task<TableChunk>> readChunk)
    {
        var bytes = first.Length is > 0 and <= Table.MaxBytes ? new byte[first.Length] : throw Mismatch(hash);
        for (var offset = 0; offset < bytes.Length; offset += TableChunk.MaxBytes)
        {
            var chunk = offset == 0 ? first : await readChunk(hash, offset);
            if (chunk.Bytes.Length != Math.Min(TableChunk.MaxBytes, bytes.Length - offset))
            {
                throw Mismatch(hash);
            }

            chunk.Bytes.CopyTo(bytes, offset);
        }

        var table = new Table(bytes);
        return table.Hash == hash ? table : throw Mismatch(hash);
    }
}
