RUNSCRIPT FROM 'classpath:schema/h2/h2-create-schema.sql';
CREATE TABLE IF NOT EXISTS total (increments BIGINT) AS SELECT 0;
